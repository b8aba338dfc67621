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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code person replace}. */
@Command(
        name = "replace",
        description = {"removes a person, and gives their groups, rights and clients to another", TaskVerb.ONE_REQUEST})
final class PersonReplace extends LeavingVerb {
    @Parameters(index = "1", paramLabel = "SUCCESSOR", description = "the person who takes their place")
    String successor = "";

    @Mixin
    Newcomer newcomer = new Newcomer();

    PersonReplace(Invocation invocation) {
        super(invocation);
    }

    @Override
    Task task(Target target) {
        List<PersonKey> model = Newcomer.keysOf(name, target);
        Optional<Declaration> addition = newcomer.declare(
                successor, model.isEmpty() ? Newcomer.keysOf(successor, target) : model, target, invocation);
        if (addition.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "neither " + PlainText.quoted(name) + " nor " + PlainText.quoted(successor)
                            + " has a key in the token. Say what the successor joins for, with --group or --allow."
                            + " To hand on only clients, use `ferrohsm person remove` with --successor");
        }
        return new Task(TaskKind.REPLACE_PERSON, name, Optional.of(successor), addition, false, apiTokens().days);
    }
}
