// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;

/**
 * The calls that interrupts have ended, kept until the daemon is done with them. Their sessions are then used again, because
 * closing one would destroy the session keys that were made in it.
 */
final class AbandonedCalls {
    static final long NO_SESSION = 0;

    private record Abandoned(Connection connection, Call call, long session, int generation) {}

    private record Spare(long session, int generation) {}

    private final Queue<Abandoned> running = new ConcurrentLinkedQueue<>();
    private final Deque<Spare> spares = new ArrayDeque<>();

    /** Takes over the connection of a call. */
    void add(Connection connection, Call call, long session, int generation) {
        connection.hangUp();
        running.add(new Abandoned(connection, call, session, generation));
    }

    /** Takes over a session in which the daemon is running no call. */
    synchronized void spare(long session, int generation) {
        if (session != NO_SESSION) {
            spares.push(new Spare(session, generation));
        }
    }

    /** Closes the connections of the calls that have ended. It does not wait for the daemon. */
    void sweep() {
        if (!running.isEmpty()) {
            synchronized (this) {
                running.removeIf(this::finish);
            }
        }
    }

    private boolean finish(Abandoned abandoned) {
        Connection connection = abandoned.connection();
        if (!connection.isAnswered()) {
            return false;
        }
        Long opened = abandoned.call() == Call.C_OpenSession
                ? connection.lateResult(Call.C_OpenSession, WireReader::ulong)
                : null;
        spare(opened != null ? opened : abandoned.session(), abandoned.generation());
        connection.close();
        return true;
    }

    /** A session of this generation that nobody uses. An operation may still be active in it. */
    synchronized OptionalLong takeSession(int generation) {
        sweep();
        spares.removeIf(spare -> spare.generation() != generation);
        return spares.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(spares.pop().session());
    }

    synchronized void clear() {
        for (Abandoned next = running.poll(); next != null; next = running.poll()) {
            next.connection().close();
        }
        spares.clear();
    }
}
