// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Plural;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.OutputFormat;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.protection.PolicyFailures;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code policy check}. */
@Command(name = "check", description = "checks a policy file and its modules, and shows what is wrong")
public final class PolicyCheck extends Verb {
    @Mixin
    PolicyFile policy = new PolicyFile();

    @Mixin
    ModuleFiles modules = new ModuleFiles();

    PolicyCheck(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            PolicyDocument read = hsm.checkPolicy(policy.text());
            List<String> given =
                    modules.checked(read).stream().map(ModuleCode::sha256).toList();
            ModuleCode.requireAll(read, given::contains, "give its file with --module");
            warn(invocation, hsm, read, hsm.tokens());
            invocation
                    .output()
                    .statement(
                            policy.file + " is a valid policy: version " + read.version() + ", "
                                    + Plural.of(read.rules().size(), "rule")
                                    + (given.isEmpty()
                                            ? ""
                                            : ", " + Plural.of(read.modules().size(), "module"))
                                    + "; operations that no rule covers are "
                                    + (read.allowsByDefault() ? "allowed" : "denied") + ".",
                            Map.of(
                                    "format",
                                    read.format(),
                                    "version",
                                    read.version(),
                                    "rules",
                                    read.rules().size()));
        }
        return ExitCode.OK;
    }

    /** Not with --json, where a program may read an error from the same stream. */
    static void warn(Invocation invocation, Hsm hsm, PolicyDocument policy, List<Token> tokens) {
        if (invocation.options().format() == OutputFormat.json) {
            return;
        }
        PolicyFailures.warnings(policy).forEach(warning -> invocation.remark("Warning: " + warning + "."));
        for (Token token : tokens) {
            PolicyFailures.warning(policy, Profile.named(hsm.admin().tokens().profile(token.slot())))
                    .ifPresent(warning -> invocation.remark("Warning: in slot " + token.slot() + ", " + warning + "."));
        }
    }
}
