// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.ferrohsm.client.daemon.Program;

/** Looks for a preferred node while an application is on a standby. For many threads, of which only one looks. */
final class Failback {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(30);
    private static final Duration ANSWERING = Duration.ofSeconds(1);

    private final Dialer dialer;
    private final Program program;
    private final LongSupplier nanos;
    private Deadline nextLook;

    Failback(Dialer dialer, Program program, LongSupplier nanos) {
        this.dialer = dialer;
        this.program = program;
        this.nanos = nanos;
        this.nextLook = Deadline.after(BETWEEN_LOOKS, nanos);
    }

    synchronized void moved() {
        nextLook = Deadline.after(BETWEEN_LOOKS, nanos);
    }

    /** A preferred address that is ready, if it is time to look and a move would lose nothing. */
    Optional<Dialer.Address> from(Node at, BooleanSupplier wouldLose, Deadline limit) {
        if (!dialer.file().standby().contains(at.address().node()) || !isDue(wouldLose)) {
            return Optional.empty();
        }
        // One address at a time, so that no call waits for more.
        return dialer.shuffled(dialer.file().nodes(), limit, (node, failure) -> {}).stream()
                .filter(address -> !dialer.failed().contains(address))
                .findFirst()
                .filter(address ->
                        isReady(address, Deadline.after(ANSWERING, nanos).orEarlier(limit)));
    }

    private synchronized boolean isDue(BooleanSupplier wouldLose) {
        boolean due = nextLook.hasPassed() && !wouldLose.getAsBoolean();
        if (due) {
            moved();
        }
        return due;
    }

    /** Asks under another instance, so that the application's calls go on meanwhile. */
    private boolean isReady(Dialer.Address address, Deadline limit) {
        for (int tried = 1; ; tried++) {
            try (Connection connection = dialer.connect(address, limit)) {
                new Attachment(dialer.file().credential(), program.newIntroduction(), 1, 0)
                        .send(connection, false, 0, limit);
                return true;
            } catch (IOException e) {
                if (FailedAddresses.isSilence(e) || tried == Node.TRIES) {
                    dialer.failed().add(address, e);
                    return false;
                }
            }
        }
    }
}
