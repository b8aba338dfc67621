// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ChangeOperations.Task;
import org.ferrohsm.core.admin.ChangeOperations.TaskKind;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code person add}. */
@Command(
        name = "add",
        description = {"adds a person, or gives one more groups and rights", TaskVerb.ONE_REQUEST})
final class PersonAdd extends TaskVerb {
    @Parameters(paramLabel = "NAME", description = "the person, e.g. fay")
    String name = "";

    @Option(names = "--like", paramLabel = "PERSON", description = "gives them the groups and rights of this person")
    @Nullable
    String like;

    @Mixin
    Newcomer newcomer = new Newcomer();

    PersonAdd(Invocation invocation) {
        super(invocation);
    }

    @Override
    Task task(Target target) {
        List<PersonKey> model = like == null ? List.of() : Newcomer.keysOf(like, target);
        if (like != null && model.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "the token has no person " + PlainText.quoted(like) + ": see `ferrohsm approver list`");
        }
        Declaration addition = newcomer.declare(name, model, target, invocation)
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE, "say what the person joins for, with --like, --group or --allow"));
        return new Task(TaskKind.ADD_PERSON, name, Optional.empty(), Optional.of(addition), false, apiTokens().days);
    }
}
