// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.ServiceOperations.CheckResult;
import org.ferrohsm.core.admin.StoreOperations.SelfTestReport;

/** The results of the self-tests, for people. */
public final class SelfTestFindings {
    private static final String JARS = "jars";

    private SelfTestFindings() {}

    /** A finding for each test, and the engine last. */
    public static List<Finding> of(SelfTestReport report) {
        List<Finding> findings = new ArrayList<>();
        for (CheckResult check : report.checks()) {
            findings.add(check.problem()
                    .map(problem -> Findings.error(check.name(), problem, ""))
                    .orElseGet(() -> Findings.ok(check.name(), "passed")));
        }
        if (report.checks().stream().noneMatch(check -> check.name().equals(JARS))) {
            findings.add(
                    Findings.warning(JARS, "not checked: there is no SHA256SUMS beside them", "reinstall FerroHSM"));
        }
        findings.add(engine(report));
        return findings;
    }

    private static Finding engine(SelfTestReport report) {
        if (report.engine().equals("default")) {
            return Findings.ok("engine", "default, not validated");
        }
        return report.certificate()
                .map(number -> Findings.ok(
                        "engine",
                        report.engine() + ", CMVP certificate " + number + " (for that module, not for FerroHSM)"))
                .orElseGet(() -> Findings.warning(
                        "engine",
                        report.engine() + ", not validated, so the service indicator stays 0",
                        "use the jar of bc-fips 2.1.1"));
    }
}
