// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.util.List;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.doctor.Findings;
import org.ferrohsm.cli.doctor.SelfTestFindings;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import picocli.CommandLine.Command;

/** {@code selftest}. */
@Command(
        name = "selftest",
        description = "tests every algorithm with known answers and checks the jars, in the daemon if there is one")
public final class SelfTestCommand extends Verb {
    SelfTestCommand(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        List<Finding> findings;
        try (Hsm hsm = invocation.openWithoutPrivateDaemon()) {
            findings = SelfTestFindings.of(hsm.admin().store().selfTest());
        }
        return Findings.print(invocation.output(), findings);
    }
}
