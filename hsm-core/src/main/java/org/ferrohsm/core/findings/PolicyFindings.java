// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.util.Optional;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.ProtectionOperations.KeyVerdict;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.Modules;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.overview.Rosters;
import org.ferrohsm.core.protection.Audience;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenDescription;

/** The verdict on the keys under a token's quorum, and what else its policy and its approvers need. */
final class PolicyFindings {
    private PolicyFindings() {}

    static void of(Examination examination, TokenDescription token) {
        GovernanceService governance = examination.runtime().governance();
        Optional<ActivePolicy> active = governance.activePolicy(token.id());
        if (active.isEmpty()) {
            return;
        }
        PolicyDocument policy = active.get().policy();
        if (!policy.modules().isEmpty()) {
            examination.ask(() -> examination.runtime().config().values().requireOrdinaryStore(Modules.NAME));
        }
        if (policy.protectsNames()) {
            namesakes(examination, token);
        }
        // The verdict says all this of a policy with a quorum.
        if (!policy.hasQuorum()) {
            policy.warnings()
                    .forEach(warning -> examination
                            .warning(FindingKind.POLICY, warning)
                            .advice(
                                    "edit the text from `ferrohsm policy show`, raise its version, and run `ferrohsm policy apply`")
                            .command(examination.command("policy show")));
            Rosters.of(active.get().people(), active).groups().stream()
                    .filter(group -> group.needed() > 0 && group.spare() == 0)
                    .forEach(group -> examination
                            .warning(
                                    FindingKind.POLICY,
                                    "the group \"" + group.name()
                                            + "\" has no spare approver: if one person is away or loses their key, its quorum cannot be met")
                            .about(group.name())
                            .command(examination.command("approver invite NAME --group " + group.name())));
        }
        governance.requests(token.id()).stream()
                .filter(each -> each.state() == RequestState.PENDING
                        && each.request().subject().operation() == GovernedOperation.REVIEW)
                .map(each -> each.request().id().toString())
                .forEach(id -> examination
                        .warning(FindingKind.REVIEW, FindingKind.REVIEW.summary())
                        .about(id)
                        .command(examination.command("approval show " + id)));
    }

    /** Programs that choose a token by its label can get another token's keys under a protected name. */
    private static void namesakes(Examination examination, TokenDescription token) {
        examination.tokens().stream()
                .filter(other -> other.slot() != token.slot()
                        && other.label().strip().equals(token.label().strip()))
                .forEach(other -> examination
                        .warning(
                                FindingKind.LABEL,
                                "the token in slot " + other.slot()
                                        + " has the same label, so programs may mistake its keys for those that this policy protects")
                        .advice(
                                "move that token's keys to a token with another label, and then initialise that token again")
                        .command("ferrohsm token list")
                        .reveals(Observation.Detail.OBJECTS));
    }

    /** The subject of each gap is its condition. */
    static void verdict(Examination examination, TokenDescription token) {
        Reader reader = examination.reader();
        Optional<Session> user = examination.user();
        boolean seesAll = reader.isThorough() || user.isPresent();
        Audience audience = new Audience(
                reader.isThorough(), seesAll || reader.detail() == Observation.Detail.NAMES, label -> seesAll);
        Report report =
                examination.runtime().protection().report(token.slot(), token.id(), user, user.isPresent(), audience);
        Level failed = report.binding() ? Level.ERROR : Level.WARNING;
        // A monitor has no login to give, so for it "not checked" would never end.
        Level unknown = reader.home().isPresent() ? Level.OK : Level.WARNING;
        String command = examination.command("doctor --keys");
        for (KeyVerdict verdict : report.verdicts()) {
            Level level = switch (verdict.standing()) {
                case PROTECTED, KEPT -> Level.OK;
                case NOT_CHECKED -> unknown;
                case NOT_PROTECTED -> failed;
            };
            examination.add(FindingKind.PROTECTION, level, verdict.headline()).command(command);
            verdict.gaps()
                    .forEach(gap -> examination
                            .add(FindingKind.PROTECTION, gap.isFailure() ? failed : unknown, "- " + gap.problem())
                            .about(gap.condition())
                            .advice(gap.remedy())
                            .command(command));
        }
        report.remarks().forEach(remark -> examination.ok(FindingKind.PROTECTION, remark));
    }
}
