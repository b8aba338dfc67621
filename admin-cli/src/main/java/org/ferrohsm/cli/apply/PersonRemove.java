// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.Optional;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.core.admin.ChangeOperations.Task;
import org.ferrohsm.core.admin.ChangeOperations.TaskKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code person remove}. */
@Command(
        name = "remove",
        description = {
            "removes a person's keys and PINs, and hands their clients on with new credentials",
            TaskVerb.ONE_REQUEST
        })
final class PersonRemove extends LeavingVerb {
    @Option(names = "--successor", paramLabel = "PERSON", description = "the next owner of the person's clients")
    @Nullable
    String successor;

    PersonRemove(Invocation invocation) {
        super(invocation);
    }

    @Override
    Task task(Target target) {
        return new Task(
                TaskKind.REMOVE_PERSON,
                name,
                Optional.ofNullable(successor),
                Optional.empty(),
                false,
                apiTokens().days);
    }
}
