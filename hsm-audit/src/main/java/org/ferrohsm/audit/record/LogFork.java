// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.record;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * The content of a record LOG_FORK: there was another history of the store, and this one goes on without its records.
 *
 * @param log the log of the other history, which is another one after a restore
 * @param from how many records both histories are known to share
 * @param end how many records the other history has
 * @param head its last leaf hash, or else the root of its last checkpoint, in hexadecimal
 */
public record LogFork(UUID log, long from, long end, String head, Outcome outcome) {
    /** The detail of a record that is repeated in a new segment: when the first one was written, in milliseconds since 1970. */
    public static final String FIRST_RECORDED = "first-recorded";

    /** Why this history may go on. */
    public enum Outcome {
        /** The other one has only records of use. */
        USES,
        /** {@code store resume} has taken all its changes. */
        TAKEN,
        /** {@code store resume} has taken what it could, and set the rest aside. */
        PARTLY,
        /** {@code store resume} has set it aside. */
        ASIDE;

        /** Whether changes of the other history may have been left behind. */
        public boolean setsAside() {
            return this == ASIDE || this == PARTLY;
        }

        /** For people, as a clause about the other history. */
        public String reason() {
            return switch (this) {
                case USES -> "it differs only by uses of keys";
                case TAKEN -> "its changes were taken over";
                case PARTLY -> "its changes were taken over as far as possible";
                case ASIDE -> "it was set aside";
            };
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Empty for any other record. */
    public static Optional<LogFork> of(AuditEvent event) {
        if (!event.is(AuditAction.LOG_FORK) || !event.result().equals(AuditEvent.OK)) {
            return Optional.empty();
        }
        return event.text("log")
                .filter(id -> id.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"))
                .flatMap(id -> Arrays.stream(Outcome.values())
                        .filter(outcome -> event.text("outcome").equals(Optional.of(outcome.toString())))
                        .findFirst()
                        .map(outcome -> new LogFork(
                                UUID.fromString(id),
                                event.number("from").orElse(0),
                                event.number("end").orElse(0),
                                event.text("head").orElse(""),
                                outcome)));
    }

    public AuditEvent.Builder event() {
        return AuditEvent.of(AuditAction.LOG_FORK)
                .detail("log", log.toString())
                .detail("from", from)
                .detail("end", end)
                .detail("head", head)
                .detail("outcome", outcome.toString());
    }
}
