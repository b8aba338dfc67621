// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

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

    /** The commands that can also take a right away, although their verb does not say so. The first three work as {@code apply} does. */
    private static final Set<String> COMMANDS = Set.of("client renew", "person add", "project add", "token unlock");

    private boolean isExpected;
    private Optional<String> warning = Optional.empty();

    void expect(@Nullable CommandSpec verb) {
        isExpected = verb != null
                && (VERBS.contains(verb.name()) || COMMANDS.stream().anyMatch(verb.qualifiedName()::endsWith));
        warning = Optional.empty();
    }

    void check(Hsm hsm) {
        try {
            warning = isExpected ? hsm.admin().store().saveChanges() : Optional.empty();
        } catch (HsmException e) {
            // The change is made, and must not be reported as failed. An older daemon has no places.
            warning = e.fault() == Fault.FUNCTION_NOT_SUPPORTED
                    ? Optional.empty()
                    : Optional.of("the change is in force, but may not be saved yet: " + e.getMessage());
        }
    }

    Optional<String> warning() {
        return warning;
    }
}
