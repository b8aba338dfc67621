// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.doctor.Finding.Status;
import org.ferrohsm.core.admin.ProtectionOperations.Gap;
import org.ferrohsm.core.admin.ProtectionOperations.KeyVerdict;
import org.ferrohsm.core.admin.ProtectionOperations.Report;

/** The verdicts on a token's protected keys, as findings. */
public final class ProtectionFindings {
    private ProtectionFindings() {}

    public static List<Finding> of(long slot, Report report) {
        String check = "slot:" + slot + " protection";
        Status failed = report.binding() ? Status.ERROR : Status.WARNING;
        List<Finding> findings = new ArrayList<>();
        for (KeyVerdict verdict : report.verdicts()) {
            Status status = switch (verdict.standing()) {
                case PROTECTED, KEPT -> Status.OK;
                case NOT_CHECKED -> Status.WARNING;
                case NOT_PROTECTED -> failed;
            };
            findings.add(new Finding(check, status, verdict.headline(), ""));
            for (Gap gap : verdict.gaps()) {
                findings.add(new Finding(
                        check,
                        gap.isFailure() ? failed : Status.WARNING,
                        "- " + gap.problem(),
                        gap.remedy(),
                        gap.condition()));
            }
        }
        report.remarks().forEach(remark -> findings.add(Finding.ok(check, remark)));
        return findings;
    }
}
