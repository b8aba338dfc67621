// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.client.TokenInSlot;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.call.TokenInfo;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Protocol;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The tokens of a daemon. Concurrent calls use separate connections from a pool. The daemon treats them as one application,
 * which ends when the last of them closes.
 */
public final class DaemonCryptoki implements Cryptoki {
    private static final int MOST_CONNECTIONS = 256;
    private static final int INSTANCE_BYTES = 16;

    private static final long SESSION_FLAGS = Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION;

    private final List<Path> sockets;
    private final String applicationName;
    private final String purpose;
    private final Semaphore places = new Semaphore(MOST_CONNECTIONS);
    private volatile IdleConnections idle;

    /** Makes no calls, so it only closes when the daemon exits. */
    private @Nullable Connection watch;
    /** A session that shows whether the daemon still knows this application; 0 if there is none yet. */
    private long witness;

    private int generation;

    /**
     * The daemon at the first of {@code sockets} that answers. Nothing is connected before something needs a token.
     *
     * @param applicationName as audit records name who acted
     * @param purpose what the program says it is doing, for approvers
     */
    public DaemonCryptoki(List<Path> sockets, String applicationName, String purpose) {
        this.sockets = List.copyOf(sockets);
        this.applicationName = applicationName;
        this.purpose = purpose;
        this.idle = new IdleConnections(introduction());
    }

    /** The daemon treats connections with the same introduction as one application. */
    private byte[] introduction() {
        byte[] instance = new byte[INSTANCE_BYTES];
        new SecureRandom().nextBytes(instance);
        return "ferrohsm=1\npid=%d\napplication=%s\ninstance=%s\npurpose=%s\n\0"
                .formatted(
                        ProcessHandle.current().pid(),
                        applicationName.replace('\n', ' '),
                        HexFormat.of().formatHex(instance),
                        purpose.replace('\n', ' '))
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<TokenInSlot> tokens() {
        long[] slots = call(
                Call.C_GetSlotList,
                out -> {
                    out.octet(1);
                    out.u32(Output.UNLIMITED);
                },
                WireReader::ulongs);
        List<TokenInSlot> found = new ArrayList<>();
        for (long slot : slots) {
            TokenInfo info = tokenInfo(slot);
            if (info.initialized()) {
                found.add(new TokenInSlot(slot, info.label(), info.serial()));
            }
        }
        return found;
    }

    @Override
    public TokenInfo tokenInfo(long slot) {
        return call(Call.C_GetTokenInfo, out -> out.ulong(slot), TokenInfoReply::read);
    }

    @Override
    public long[] mechanisms(long slot) {
        return call(
                Call.C_GetMechanismList,
                out -> {
                    out.ulong(slot);
                    out.u32(Output.UNLIMITED);
                },
                WireReader::ulongs);
    }

    @Override
    public Administration administration() {
        return DaemonAdministration.of(this);
    }

    @Override
    public Session open(long slot) {
        int current = generation();
        long handle = call(
                Call.C_OpenSession,
                out -> {
                    out.ulong(slot);
                    out.ulong(SESSION_FLAGS);
                },
                WireReader::ulong);
        synchronized (this) {
            if (witness == 0 && generation == current) {
                witness = handle;
            }
        }
        return new DaemonSession(new SessionCalls(this, handle, current));
    }

    /** An application ends with its daemon. */
    @Override
    public boolean outlivesApplication() {
        return true;
    }

    @Override
    public synchronized void close() {
        IdleConnections last = idle;
        idle = new IdleConnections(introduction());
        last.end();
        if (watch != null) {
            watch.close();
            watch = null;
        }
        witness = 0;
    }

    /**
     * Which application of this process it is: another one after the daemon has been started anew, which knows neither
     * sessions nor handles nor the login of the one before.
     *
     * @throws HsmException DEVICE_REMOVED if there is no daemon
     */
    synchronized int generation() {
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
    <T> T call(Call call, Consumer<WireWriter> request, Function<WireReader, T> answer) {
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
        HsmException away = Fault.DEVICE_REMOVED.because(
                "no daemon answers at " + sockets + ": start it (ferrohsm daemon), set its socket with daemon.socket or"
                        + " FERROHSM_SOCKET, or set mode = embedded");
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
