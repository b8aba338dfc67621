// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.setup.Project;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.ChangeOperations.Task;
import org.ferrohsm.core.admin.ChangeOperations.TaskKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code project add}. */
@Command(
        name = "add",
        description = {
            "adds a CI job that signs releases, with a key of its own and its credential",
            TaskVerb.ONE_REQUEST
        })
final class ProjectAdd extends ApiTokenVerb {
    @Parameters(paramLabel = "NAME", description = "the name of its client and of its key, e.g. plugin")
    String name = "";

    @Mixin
    Project project = new Project();

    ProjectAdd(Invocation invocation) {
        super(invocation);
    }

    @Override
    Task task(Target target) {
        return new Task(
                TaskKind.ADD_PROJECT,
                name,
                Optional.empty(),
                Optional.of(target.declaration(project.declare(name, invocation.config()), List.of(), invocation)),
                false,
                apiTokens().days);
    }

    @Override
    List<String> conclude(Target target, Session session) {
        return project.advice(name, invocation.config());
    }
}
