// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.FetchWarnings;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.UnknownNames;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code policy apply}. */
@Command(
        name = "apply",
        description = {
            "puts a policy in force; the quorum of the current policy must approve, or the new one's"
                    + " if there is none",
            "The first call opens a request. Use --wait, or run the command again once it is approved."
        })
public final class PolicyApply extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption pin = new SoPinOption();

    @Mixin
    PolicyFile policy = new PolicyFile();

    @Mixin
    ModuleFiles modules = new ModuleFiles();

    PolicyApply(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        byte[] text = policy.text();
        try (Hsm hsm = invocation.open()) {
            PolicyDocument read = hsm.checkPolicy(text);
            List<byte[]> code =
                    modules.checked(read).stream().map(ModuleCode::bytes).toList();
            long version = read.version();
            Token token = choice.in(hsm);
            PolicyCheck.warn(invocation, hsm, read, List.of(token));
            Session session = pin.login(invocation, hsm, token);
            UnknownNames.in(invocation, hsm, session).check(read);
            new FetchWarnings(invocation, hsm, session).byPolicy(read);
            if (code.isEmpty()) {
                hsm.admin().governance().applyPolicy(session.handle(), text);
            } else {
                hsm.admin().governance().applyPolicyWithModules(session.handle(), text, code);
            }
            invocation
                    .output()
                    .statement(
                            "Revision " + version + " of the policy is in force for the token with " + token.described()
                                    + ".",
                            Map.of("version", version));
        }
        return ExitCode.OK;
    }
}
