// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.fault.HsmException;

/** Finds out whether a place of {@code backup.to} has what a verb has stopped. Such verbs take effect without waiting for one. */
final class UnsavedStop {
    private static final Set<String> VERBS = Set.of(
            "apply",
            "archive",
            "compromise",
            "delete",
            "deny",
            "destroy",
            "leave",
            "purge",
            "remove",
            "replace",
            "reset-so-pin",
            "retire",
            "revoke",
            "revoke-subkey",
            "revoke-user-id",
            "set-pin",
            "suspend",
            "tag",
            "trash",
            "withdraw");

    private boolean isExpected;
    private Optional<String> warning = Optional.empty();

    /** Whether a verb of this name stops a key or takes a right away, whichever noun it follows. */
    static boolean isStop(String verb) {
        return VERBS.contains(verb);
    }

    void expect(boolean mayStop) {
        isExpected = mayStop;
        warning = Optional.empty();
    }

    void check(Hsm hsm) {
        try {
            warning = isExpected ? hsm.admin().store().saveChanges() : Optional.empty();
        } catch (HsmException e) {
            // The change is made, and must not be reported as failed.
            warning = Optional.of("the change is in force, but may not be saved yet: " + e.getMessage());
        }
    }

    Optional<String> warning() {
        return warning;
    }
}
