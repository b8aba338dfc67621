// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.Optional;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.core.admin.ChangeOperations.Task;
import org.ferrohsm.core.admin.ChangeOperations.TaskKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code project remove}. */
@Command(
        name = "remove",
        description = {
            "removes a CI job's client with its credentials, and suspends the keys that were made for it",
            TaskVerb.ONE_REQUEST
        })
final class ProjectRemove extends TaskVerb {
    @Parameters(paramLabel = "NAME", description = "the project's client")
    String name = "";

    @Option(names = "--keep-keys", description = "leaves its keys active")
    boolean keepsKeys;

    ProjectRemove(Invocation invocation) {
        super(invocation);
    }

    @Override
    Task task(Target target) {
        return new Task(TaskKind.REMOVE_PROJECT, name, Optional.empty(), Optional.empty(), keepsKeys, apiTokens().days);
    }
}
