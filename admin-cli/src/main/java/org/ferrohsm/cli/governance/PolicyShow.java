// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.GovernanceOperations.PolicyText;
import org.ferrohsm.core.governance.policy.PolicyReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code policy show}. */
@Command(name = "show", description = "prints the policy that is in force")
public final class PolicyShow extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    PolicyShow(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            PolicyText inForce = present(hsm, choice);
            String text = new String(inForce.text(), StandardCharsets.UTF_8);
            invocation
                    .output()
                    .statement(
                            PlainText.json(text)
                                    .replace("\t", "    ")
                                    .stripTrailing()
                                    .lines()
                                    .toList(),
                            Map.of(
                                    "format",
                                    PolicyReader.read(inForce.text()).format(),
                                    "version",
                                    PolicyReader.read(inForce.text()).version(),
                                    "digest",
                                    HexFormat.of().formatHex(inForce.digest()),
                                    "text",
                                    text));
        }
        return ExitCode.OK;
    }

    static PolicyText present(Hsm hsm, TokenOption choice) {
        return hsm.admin()
                .governance()
                .policy(hsm.session(choice.in(hsm)).handle())
                .orElseThrow(() -> new CliException(ExitCode.NOT_FOUND, "no policy is in force for this token"));
    }
}
