// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ChangeOperations.Task;
import org.ferrohsm.core.admin.ChangeOperations.TaskKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code client renew}. */
@Command(
        name = "renew",
        description = {
            "renews a client's API token or its credential for JWTs; the old one works until it expires",
            TaskVerb.ONE_REQUEST
        })
public final class ClientRenew extends ApiTokenVerb {
    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "the client (default: all whose credentials end within 30 days, or have ended)")
    @Nullable
    String name;

    public ClientRenew(Invocation invocation) {
        super(invocation);
    }

    @Override
    Task task(Target target) {
        if ("".equals(name)) {
            throw new CliException(
                    ExitCode.USAGE, "the client's name is empty: leave it out to renew all that are due");
        }
        return new Task(
                TaskKind.RENEW,
                Objects.requireNonNullElse(name, ""),
                Optional.empty(),
                Optional.empty(),
                false,
                apiTokens().days);
    }
}
