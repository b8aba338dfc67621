// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code approver remove}. */
@Command(name = "remove", description = "removes an approver; approvals by that key no longer count")
public final class ApproverRemove extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption pin = new SoPinOption();

    @Parameters(paramLabel = "NAME", description = "the approver")
    String name = "";

    ApproverRemove(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = pin.login(invocation, hsm, token);
            hsm.admin().governance().removeApprover(session.handle(), name);
        }
        invocation.output().statement(name + " is no longer an approver.", Map.of("approver", name));
        return ExitCode.OK;
    }
}
