// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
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

    private final List<Path> sockets;
    private final Program program;
    private final boolean isCommand;
    private final Semaphore places = new Semaphore(MOST_CONNECTIONS);
    private volatile IdleConnections idle;

    /** Makes no calls, so it only closes when the daemon exits. */
    private @Nullable Connection watch;
    /** A session that shows whether the daemon still knows this application; 0 if there is none yet. */
    private long witness;

    private int generation;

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

    @Override
    public long[] search(long session, Consumer<WireWriter> request) {
        call(Call.C_FindObjectsInit, request, in -> true);
        try {
            LongStream.Builder found = LongStream.builder();
            for (long[] next = find(session); next.length > 0; next = find(session)) {
                LongStream.of(next).forEach(found);
            }
            return found.build().toArray();
        } finally {
            call(Call.C_FindObjectsFinal, out -> out.ulong(session), in -> true);
        }
    }

    private long[] find(long session) {
        return call(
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
                throw Fault.DEVICE_REMOVED.because("the daemon has stopped", e);
            }
        }
        return generation;
    }

    /**
     * Makes a call on a connection that is free.
     *
     * @throws HsmException what the daemon answers; DEVICE_REMOVED if there is none, or it ends during the call
     */
    @Override
    public <T> T call(Call call, Consumer<WireWriter> request, Function<WireReader, T> answer) {
        places.acquireUninterruptibly();
        try {
            IdleConnections mine = idle;
            Connection connection = mine.take();
            while (connection != null) {
                try {
                    return call(mine, connection, call, request, answer);
                } catch (NotSentException e) {
                    // It ended while nobody used it: the next may be alive, and a new one tells for sure.
                    connection = mine.take();
                }
            }
            return call(mine, connect(mine), call, request, answer);
        } catch (IOException e) {
            throw Fault.DEVICE_REMOVED.because(
                    "the daemon stopped during " + call + "; the call may or may not have taken effect", e);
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
        try {
            return connection.call(call, request, answer);
        } finally {
            if (connection.isOpen()) {
                idle.giveBack(connection);
            }
        }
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
            } catch (IOException e) {
                failures.add(e);
            }
        }
        // Java reports EACCES as a BindException, even from connect.
        String advice = failures.stream().anyMatch(BindException.class::isInstance)
                ? "permission denied. Add this account to the socket's group, then log in again or restart the service"
                : "start it (ferrohsm daemon), set its socket with daemon.socket or FERROHSM_SOCKET, or set mode = embedded";
        HsmException away = Fault.DEVICE_REMOVED.because("no daemon answers at " + sockets + ": " + advice);
        failures.forEach(away::addSuppressed);
        throw away;
    }

    private static Connection introduced(Connection connection, byte[] introduction) throws IOException {
        try {
            connection.call(Call.C_Initialize, out -> Protocol.introduce(introduction, out), in -> true);
            return connection;
        } catch (HsmException e) {
            connection.close();
            throw e;
        }
    }
}
