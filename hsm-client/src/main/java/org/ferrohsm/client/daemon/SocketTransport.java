// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Protocol;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The way to a daemon on this machine. Concurrent calls use separate connections from a pool. The daemon treats them as one
 * application, which ends when the last of them closes.
 */
final class SocketTransport implements Transport {
    private static final int MOST_CONNECTIONS = 256;
    private static final int HANDLES_AT_ONCE = 1024;
    private static final long ALL_OPERATIONS = Stream.of(OperationKind.values())
            .mapToLong(OperationKind::flag)
            .reduce(Ckf.CKF_FIND_OBJECTS, (all, flag) -> all | flag);

    private final List<Path> sockets;
    private final Program program;
    private final boolean isCommand;
    private final Semaphore places = new Semaphore(MOST_CONNECTIONS);
    private final AbandonedCalls abandoned = new AbandonedCalls();
    private volatile IdleConnections idle;

    /** Makes no calls, so it only closes when the daemon exits. */
    private @Nullable Connection watch;
    /** A session that shows whether the daemon still knows this application; 0 if there is none yet. */
    private long witness;

    private volatile int generation;

    SocketTransport(List<Path> sockets, Program program, boolean isCommand) {
        this.sockets = List.copyOf(sockets);
        this.program = program;
        this.isCommand = isCommand;
        this.idle = newApplication();
    }

    private IdleConnections newApplication() {
        return new IdleConnections(isCommand ? program.newCommandIntroduction() : program.newIntroduction());
    }

    @Override
    public long open(long slot, long flags) {
        int current = generation();
        OptionalLong spare = abandoned.takeSession(current);
        if (spare.isPresent() && reset(spare.getAsLong(), slot)) {
            return spare.getAsLong();
        }
        long handle = call(
                Call.C_OpenSession,
                out -> {
                    out.ulong(slot);
                    out.ulong(flags);
                },
                WireReader::ulong);
        synchronized (this) {
            if (witness == 0 && generation == current) {
                witness = handle;
            }
        }
        return handle;
    }

    /** Ends what an abandoned call has left in a session. False if it is gone, or is another slot's. */
    private boolean reset(long session, long slot) {
        try {
            call(
                    session,
                    Call.C_SessionCancel,
                    out -> {
                        out.ulong(session);
                        out.ulong(ALL_OPERATIONS);
                    },
                    in -> true);
            return call(session, Call.C_GetSessionInfo, out -> out.ulong(session), SessionInfoReply::read)
                            .slot()
                    == slot;
        } catch (HsmException e) {
            if (Transport.isInterrupt(e)) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public long[] search(long session, Consumer<WireWriter> request) {
        call(session, Call.C_FindObjectsInit, request, in -> true);
        boolean isOurs = true;
        try {
            LongStream.Builder found = LongStream.builder();
            for (long[] next = find(session); next.length > 0; next = find(session)) {
                LongStream.of(next).forEach(found);
            }
            return found.build().toArray();
        } catch (HsmException e) {
            isOurs = !Transport.isInterrupt(e);
            throw e;
        } finally {
            if (isOurs) {
                call(session, Call.C_FindObjectsFinal, out -> out.ulong(session), in -> true);
            }
        }
    }

    private long[] find(long session) {
        return call(
                session,
                Call.C_FindObjects,
                out -> {
                    out.ulong(session);
                    out.u32(HANDLES_AT_ONCE);
                },
                WireReader::ulongs);
    }

    @Override
    public synchronized void close() {
        IdleConnections last = idle;
        Connection first = watch;
        idle = newApplication();
        watch = null;
        witness = 0;
        last.end();
        abandoned.clear();
        if (first != null) {
            end(first);
        }
    }

    /** The daemon would notice the closed connection, but a command must not exit before its store is closed. */
    private void end(Connection connection) {
        try {
            if (isCommand) {
                connection.call(Call.C_Finalize, out -> {}, in -> true);
            }
        } catch (IOException e) {
            // The daemon has gone, and the application with it.
        } finally {
            connection.close();
        }
    }

    /**
     * Which application of this process it is: another one after the daemon has been started anew, which knows neither
     * sessions nor handles nor the login of the one before.
     *
     * @throws HsmException DEVICE_REMOVED if there is no daemon
     */
    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public synchronized int generation() {
        Connection before = watch;
        if (before == null || !before.isAlive()) {
            if (before != null) {
                before.close();
            }
            Connection next = connect(idle);
            try {
                if (before == null || !isSameApplication(next)) {
                    generation++;
                    witness = 0;
                }
                watch = next;
            } catch (IOException e) {
                next.close();
                throw e instanceof ClosedByInterruptException
                        ? interruptedConnecting(e)
                        : Fault.DEVICE_REMOVED.because("the daemon has stopped", e);
            }
        }
        return generation;
    }

    @Override
    public <T> T call(Call call, Consumer<WireWriter> request, Function<WireReader, T> answer) {
        return call(AbandonedCalls.NO_SESSION, call, request, answer);
    }

    /**
     * Makes a call on a connection that is free.
     *
     * @throws HsmException what the daemon answers; DEVICE_REMOVED if there is none, or it ends during the call;
     *     FUNCTION_CANCELED if this thread is interrupted, and the answer does not come soon
     */
    @Override
    public <T> T call(long session, Call call, Consumer<WireWriter> request, Function<WireReader, T> answer) {
        abandoned.sweep();
        places.acquireUninterruptibly();
        int current = generation;
        try {
            IdleConnections mine = idle;
            while (true) {
                Connection used = mine.take();
                Connection connection = used != null ? used : connect(mine);
                try {
                    return call(mine, connection, call, request, answer);
                } catch (UnansweredException e) {
                    abandoned.add(connection, call, session, current);
                    throw e;
                } catch (NotSentException e) {
                    // It ended while nobody used it: the next may be alive, and a new one tells for sure.
                    if (used == null) {
                        throw e;
                    }
                }
            }
        } catch (ClosedByInterruptException e) {
            if (!(e instanceof UnansweredException)) {
                abandoned.spare(session, current);
            }
            throw Fault.FUNCTION_CANCELED.because(
                    "interrupted during " + call + "; the call may or may not have taken effect", e);
        } catch (IOException e) {
            throw Fault.DEVICE_REMOVED.because(
                    "the daemon stopped during " + call + "; the call may or may not have taken effect", e);
        } catch (HsmException e) {
            if (Transport.isInterrupt(e)) {
                abandoned.spare(session, current);
            }
            throw e;
        } finally {
            places.release();
        }
    }

    private static <T> T call(
            IdleConnections idle,
            Connection connection,
            Call call,
            Consumer<WireWriter> request,
            Function<WireReader, T> answer)
            throws IOException {
        boolean isFree = true;
        try {
            return connection.call(call, request, answer);
        } catch (UnansweredException e) {
            isFree = false;
            throw e;
        } finally {
            if (isFree && connection.isOpen()) {
                idle.giveBack(connection);
            }
        }
    }

    private static HsmException interruptedConnecting(IOException cause) {
        return Fault.FUNCTION_CANCELED.because("interrupted while connecting to the daemon", cause);
    }

    private boolean isSameApplication(Connection connection) throws IOException {
        if (witness == 0) {
            return false;
        }
        try {
            connection.call(Call.C_GetSessionInfo, out -> out.ulong(witness), SessionInfoReply::read);
            return true;
        } catch (HsmException e) {
            // A daemon that does not know the session has another application of ours.
            return false;
        }
    }

    private Connection connect(IdleConnections mine) {
        List<IOException> failures = new ArrayList<>();
        for (Path socket : sockets) {
            try {
                return introduced(new Connection(socket), mine.introduction());
            } catch (ClosedByInterruptException e) {
                throw interruptedConnecting(e);
            } catch (IOException e) {
                failures.add(e);
            }
        }
        HsmException away = Fault.DEVICE_REMOVED.because(Link.unreachable(sockets, failures));
        failures.forEach(away::addSuppressed);
        throw away;
    }

    private static Connection introduced(Connection connection, byte[] introduction) throws IOException {
        try {
            connection.call(Call.C_Initialize, out -> Protocol.introduce(introduction, out), in -> true);
            return connection;
        } catch (HsmException | UnansweredException e) {
            connection.close();
            throw e;
        }
    }
}
