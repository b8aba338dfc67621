// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;

/**
 * The one list of what an operator should know and mend (docs/reference/findings.md). {@code doctor}, the Status page, the
 * metrics and webhooks only print it. Times are in milliseconds since 1970.
 */
public interface FindingOperations {
    /** How something is. */
    enum Level {
        OK,
        /** It needs attention, and nothing has stopped yet. */
        WARNING,
        /** Something has stopped working, but no client is refused because of it. */
        URGENT,
        /** Clients are refused, or keys are in danger. {@code doctor} fails. */
        ERROR
    }

    /**
     * What was looked at, and how it is. Its kind, slot and subject stay the same for as long as its cause does.
     *
     * @param slot that of its token; empty for the store, and for a token that the reader may not know
     * @param subject which one of its kind it is about, such as a client's name; empty if there is only one, or the reader may not know
     * @param check what {@code doctor} calls it
     * @param advice what to do, in words; empty if the command says it all
     * @param command what to type; empty only if the level is OK
     * @param due when its subject ends, or has ended
     */
    record Finding(
            String kind,
            Optional<Long> slot,
            String subject,
            Level level,
            String check,
            String text,
            String advice,
            String command,
            Optional<Long> due) {
        public boolean isProblem() {
            return level != Level.OK;
        }

        /** Whether something has already stopped working. */
        public boolean isUrgent() {
            return level.compareTo(Level.URGENT) >= 0;
        }
    }

    /**
     * The findings of the store and all its tokens. For an officer, this reads every object and tries every seal and anchor.
     *
     * @param session one in which somebody has logged in, so that its token's keys are read too
     */
    List<Finding> examine(Optional<Long> session);

    /**
     * The same for a client or a person with the right {@code monitor}, at a cost that does not grow with what is stored. It
     * names no file, and clients and keys only with the right {@code review}. Of all other tokens together it has only each kind's
     * levels and its earliest deadline.
     */
    List<Finding> monitor(String credential);
}
