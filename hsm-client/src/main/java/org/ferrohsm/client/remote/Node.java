// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Remote;
import org.jspecify.annotations.Nullable;

/** The node that has the application now, and the connections to it. Each running call has one to itself. */
final class Node {
    /** How often an address is tried in a row, since a balancer may lead elsewhere each time. */
    static final int TRIES = 4;

    /** The same where only one node will do. */
    static final int TRIES_FOR_OWN = 16;

    private static final int MOST_CONNECTIONS = 64;
    private static final Duration JOINING = Duration.ofSeconds(3);
    private static final Duration BETWEEN_RENEWALS = Duration.ofSeconds(30);

    /** How long threads share the connections that they have, after another could not join. */
    private static final Duration SHARING = Duration.ofSeconds(2);

    private final Dialer dialer;
    private final Dialer.Address address;
    private final Attachment.Welcome welcome;
    private final LongSupplier nanos;

    /** With the credential that each has shown. */
    private final Map<Connection, String> all = new HashMap<>();

    private final Deque<Connection> idle = new ArrayDeque<>();
    private volatile Attachment attachment;
    private int joining;
    private boolean closed;
    private Deadline sharing;
    private Deadline nextRenewal;

    /** Takes over the connection that has begun or resumed the application there. */
    Node(
            Dialer dialer,
            Dialer.Address address,
            Attachment attachment,
            Attachment.Welcome welcome,
            Connection first,
            LongSupplier nanos) {
        this.dialer = dialer;
        this.address = address;
        this.attachment = attachment;
        this.welcome = welcome;
        this.nanos = nanos;
        this.sharing = Deadline.after(Duration.ZERO, nanos);
        this.nextRenewal = sharing;
        all.put(first, attachment.credential());
        idle.add(first);
    }

    Dialer.Address address() {
        return address;
    }

    Attachment attachment() {
        return attachment;
    }

    Attachment.Welcome welcome() {
        return welcome;
    }

    /** Whether another try at this address could still reach this node. */
    boolean mayBeBehind(IOException failure) {
        return !FailedAddresses.isSilence(failure)
                && !(failure instanceof Attachment.RefusedException refusal
                        && refusal.node().equals(welcome.node()));
    }

    /**
     * A connection to {@link #giveBack}; null if none is left, and none can join.
     *
     * @param worthWaiting whether a move would lose something, so that a silent connection is no reason for one yet
     */
    @Nullable
    Connection take(Deadline limit, BooleanSupplier worthWaiting) throws OverdueException {
        for (int returns = 0; ; ) {
            Connection free;
            boolean last;
            synchronized (this) {
                awaitIdleOrRoom(limit);
                last = all.isEmpty();
                closed |= last && returns++ == TRIES;
                if (closed) {
                    return null;
                }
                while (idle.size() > 1 && idle.getLast().isQuiet()) {
                    drop(idle.getLast());
                }
                free = idle.pollFirst();
                joining += free == null ? 1 : 0;
            }
            if (free == null) {
                join(last ? TRIES_FOR_OWN : TRIES, limit);
            } else if (isUsable(free, limit, worthWaiting)) {
                return free;
            }
        }
    }

    private boolean isUsable(Connection connection, Deadline limit, BooleanSupplier worthWaiting) {
        try {
            connection.limit(limit);
            connection.check();
            return true;
        } catch (IOException e) {
            drop(connection);
            if (FailedAddresses.isSilence(e) && !worthWaiting.getAsBoolean()) {
                dialer.failed().add(address, e);
                close();
            }
            return false;
        }
    }

    private synchronized void awaitIdleOrRoom(Deadline limit) throws OverdueException {
        boolean interrupted = false;
        while (!closed && idle.isEmpty() && mustShare() && !limit.hasPassed()) {
            try {
                wait(Math.min(SHARING.toMillis(), limit.left().toMillis() + 1));
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (limit.hasPassed()) {
            throw new OverdueException();
        }
    }

    private boolean mustShare() {
        return all.isEmpty() ? joining > 0 : all.size() + joining >= MOST_CONNECTIONS || !sharing.hasPassed();
    }

    private void join(int tries, Deadline limit) {
        boolean joined = false;
        try {
            joined = add(attachment, tries, limit);
        } finally {
            synchronized (this) {
                joining--;
                if (!joined) {
                    sharing = Deadline.after(SHARING, nanos);
                    closed |= all.isEmpty() && joining == 0;
                }
                notifyAll();
            }
        }
    }

    /** Goes on under a new credential, if the node accepts it. Nothing is lost, and nobody else waits. */
    void renew(String credential, Deadline limit) {
        synchronized (this) {
            if (closed || !nextRenewal.hasPassed()) {
                return;
            }
            nextRenewal = Deadline.after(BETWEEN_RENEWALS, nanos);
        }
        Attachment renewed = attachment.with(credential);
        if (add(renewed, TRIES_FOR_OWN, limit)) {
            synchronized (this) {
                attachment = renewed;
                nextRenewal = Deadline.after(Duration.ZERO, nanos);
                List.copyOf(idle).stream().filter(this::isOutdated).forEach(this::drop);
            }
        }
    }

    private boolean add(Attachment parts, int tries, Deadline limit) {
        for (int tried = 0; tried < tries; tried++) {
            try {
                Connection connection = dialer.connect(address, limit);
                parts.send(connection, true, 0, Deadline.after(JOINING, nanos));
                added(connection, parts.credential());
                return true;
            } catch (IOException e) {
                if (e instanceof SocketTimeoutException) {
                    dialer.failed().add(address, e);
                }
                if (!mayBeBehind(e)) {
                    break;
                }
            }
        }
        return false;
    }

    private synchronized void added(Connection connection, String credential) {
        dialer.failed().remove(address);
        if (closed) {
            connection.close();
        } else {
            all.put(connection, credential);
            idle.addFirst(connection);
            notifyAll();
        }
    }

    private synchronized boolean isOutdated(Connection connection) {
        return !attachment.credential().equals(all.get(connection));
    }

    /** Returns whether the connection had an earlier credential. */
    synchronized boolean giveBack(Connection connection) {
        boolean outdated = all.containsKey(connection) && isOutdated(connection);
        if (outdated) {
            drop(connection);
        } else if (all.containsKey(connection)) {
            idle.addFirst(connection);
            notifyAll();
        }
        return outdated;
    }

    private synchronized void drop(Connection connection) {
        connection.close();
        all.remove(connection);
        idle.remove(connection);
        notifyAll();
    }

    /** Like {@link #close}, but tells the node that it need not keep the session objects. */
    void finish() {
        Connection free;
        synchronized (this) {
            free = idle.pollFirst();
        }
        try {
            if (free != null) {
                free.limit(Deadline.after(JOINING, nanos));
                free.exchange(Request.of(Call.C_Finalize, out -> {}), Remote.STAY, () -> false)
                        .close();
            }
        } catch (IOException e) {
            // The node then ends the application after daemon.resume-seconds.
        } finally {
            close();
        }
    }

    /** Also ends the calls that are under way. */
    synchronized void close() {
        closed = true;
        all.keySet().forEach(Connection::close);
        all.clear();
        idle.clear();
        notifyAll();
    }
}
