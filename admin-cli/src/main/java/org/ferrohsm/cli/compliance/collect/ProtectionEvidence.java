// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.util.LinkedHashSet;
import java.util.Set;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;
import org.ferrohsm.core.admin.ProtectionOperations.Gap;
import org.ferrohsm.core.admin.ProtectionOperations.KeyVerdict;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.admin.ProtectionOperations.Standing;
import org.ferrohsm.core.protection.Condition;

/** The verdicts on the keys under each token's quorum. */
final class ProtectionEvidence {
    private final Scope scope;
    private final Hsm hsm;
    private final Set<String> remarks = new LinkedHashSet<>();
    private long tokens;

    ProtectionEvidence(Scope scope, Hsm hsm) {
        this.scope = scope;
        this.hsm = hsm;
    }

    void collect(OpenToken token) {
        Report report = hsm.protection(token.session(), true);
        for (KeyVerdict verdict : report.verdicts()) {
            if (verdict.gaps().isEmpty()) {
                scope.add(Sheet.PROTECTION, token.name(), verdict.keys(), verdict.standing(), "", "", "");
            }
            verdict.gaps().forEach(gap -> add(token, verdict, Condition.withoutPaths(gap)));
        }
        if (report.verdicts().stream().anyMatch(verdict -> verdict.standing() == Standing.PROTECTED)) {
            tokens++;
            remarks.addAll(report.remarks());
        }
    }

    private void add(OpenToken token, KeyVerdict verdict, Gap gap) {
        Row row = scope.add(
                Sheet.PROTECTION,
                token.name(),
                verdict.keys(),
                verdict.standing(),
                gap.condition(),
                gap.problem(),
                gap.remedy());
        String text = "In " + Words.quoted(token.name()) + ", " + verdict.headline() + ": " + gap.problem() + ".";
        if (gap.isFailure()) {
            scope.assessment().fail(Check.QUORUM_HOLDS, row, text);
        } else {
            scope.assessment().unseen(row, text, Check.QUORUM_HOLDS);
        }
    }

    void conclude() {
        scope.assessment().conclude(Check.QUORUM_HOLDS, tokens, "token", String.join(" ", remarks));
    }
}
