// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Assessment;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.admin.OverviewOperations;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.governance.policy.PolicyWording;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.core.profile.Profile;

/** A token's profile, its policy and its open requests. */
final class RuleEvidence {
    /** Every token begins without a policy. */
    private static final Duration SETUP = Duration.ofDays(1);

    private final Scope scope;
    private final Assessment assessment;
    private final Hsm hsm;
    private final History history;
    private long governed;

    RuleEvidence(Scope scope, Hsm hsm, History history) {
        this.scope = scope;
        this.assessment = scope.assessment();
        this.hsm = hsm;
        this.history = history;
    }

    /** Returns the policy in force. */
    Optional<PolicyDocument> collect(OpenToken token) {
        long slot = token.token().slot();
        Optional<byte[]> text =
                hsm.admin().governance().policy(token.handle()).map(GovernanceOperations.PolicyText::text);
        text.ifPresent(bytes -> scope.draft().file("rules/policy-slot-" + slot + ".json", bytes));
        Optional<PolicyDocument> policy = text.map(PolicyReader::read);
        Optional<Quorum> quorum =
                policy.map(document -> document.administration().quorum());
        String profile = hsm.admin().tokens().profile(slot);
        Row row = scope.add(
                Sheet.TOKENS,
                token.name(),
                slot,
                token.id(),
                profile,
                token.token().userPin(),
                token.token().soPin(),
                policy.map(PolicyDocument::version),
                quorum.map(PolicyWording::people),
                token.hasPin());

        String which = "The token " + Words.quoted(token.name());
        if (!token.hasPin()) {
            assessment.missing(
                    row,
                    which + " was read without a PIN, so its private objects were not seen.",
                    Check.PROTECTED_KEYS,
                    Check.CRYPTO_PERIODS,
                    Check.STRENGTH_112,
                    Check.STRENGTH_128,
                    Check.CNSA_KEYS,
                    Check.CERTIFICATE_REGISTER,
                    Check.RENEWED_CERTIFICATES);
        }
        if (!profile.equals(Profile.STRICT.toString())) {
            assessment.fail(Check.STRICT_PROFILE, row, which + " has the profile " + profile + ".");
        }
        if (policy.isEmpty()) {
            assessment.fail(Check.SEPARATE_DUTIES, row, which + " has no policy, so its SO decides alone.");
            assessment.fail(Check.APPROVED_CHANGES, row, which + " has no policy, so no change needs approval.");
            return policy;
        }
        if (quorum.orElseThrow().persons() < 2) {
            assessment.fail(Check.SEPARATE_DUTIES, row, which + " is administered by a single approval.");
        }
        governed++;
        judgeBeginning(token, which, row);
        for (OverviewOperations.Rule rule : PolicyWording.of(policy.get())) {
            scope.add(
                    Sheet.RULES,
                    token.name(),
                    rule.name(),
                    rule.effect(),
                    rule.sentence(),
                    String.join(" ", rule.terms()));
        }
        requests(token);
        return policy;
    }

    private void judgeBeginning(OpenToken token, String which, Row row) {
        Optional<Instant> created = history.initialised(token.id());
        Optional<Instant> first = history.governed(token.id()).filter(scope.since()::isBefore);
        if (first.isEmpty()) {
            return;
        }
        if (created.isEmpty()) {
            // An earlier policy, if there was one, is in records that were not seen.
            assessment.unseen(
                    row,
                    which + " has no policy on record before " + Words.day(first.get())
                            + ", and older records were not seen.",
                    Check.APPROVED_CHANGES);
        } else if (created.get().isBefore(scope.until())
                && first.get().isAfter(created.get().plus(SETUP))) {
            assessment.fail(
                    Check.APPROVED_CHANGES, row, which + " had no policy until " + Words.day(first.get()) + ".");
        }
    }

    private void requests(OpenToken token) {
        for (RequestRecord record : new Requests(hsm.admin().governance(), token.handle()).open()) {
            Request request = record.request();
            Instant opened = Instant.ofEpochMilli(request.opened());
            Row row = scope.add(
                    Sheet.OPEN_REQUESTS,
                    token.name(),
                    request.id(),
                    request.subject().operation(),
                    request.label(),
                    request.subject().requester().text(),
                    PolicyWording.people(request.quorum()),
                    record.state(),
                    opened);
            if (request.subject().operation() == GovernedOperation.REVIEW && record.state() == RequestState.PENDING) {
                assessment.fail(
                        Check.CLOSED_REVIEWS,
                        row,
                        "A review in " + Words.quoted(token.name()) + " has been open since " + Words.day(opened)
                                + ".");
            }
        }
    }

    void conclude() {
        for (History.Ungoverned past : history.ungoverned()) {
            if (past.from().isBefore(scope.until())
                    && past.to().isAfter(past.from().plus(SETUP))) {
                assessment.fail(
                        Check.APPROVED_CHANGES,
                        Row.header(Sheet.RULE_CHANGES),
                        "The former token " + past.token() + " had no policy from " + Words.day(past.from()) + " to "
                                + Words.day(past.to()) + ".");
            }
        }
        long tokens = scope.size(Sheet.TOKENS);
        assessment.conclude(Check.STRICT_PROFILE, tokens, "token", "");
        assessment.conclude(
                Check.SEPARATE_DUTIES, tokens, "token", "That the approvers are different people is yours to show.");
        assessment.conclude(Check.APPROVED_CHANGES, tokens, "token", "");
        assessment.conclude(Check.CLOSED_REVIEWS, governed, "governed token", "");
    }
}
