// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.core.access.CredentialStarts.Start;
import org.ferrohsm.core.admin.ClientOperations.EnrolledEvidence;
import org.ferrohsm.core.governance.TimeCorrection;

/** What setting a token's time back means for credentials, evidence, sign-ins and invitations. */
public final class AccessTimes {
    private final TimeCorrection plan;
    private final List<Start> known;
    private final List<Start> after = new ArrayList<>();

    private AccessTimes(TimeCorrection plan) {
        this.plan = plan;
        this.known = CredentialStarts.all(plan.rows());
    }

    public static void correct(TimeCorrection plan) {
        AccessTimes times = new AccessTimes(plan);
        plan.rows().all(ClientRow.KIND).stream().map(ClientRow::decode).forEach(times::correct);
        plan.put(CredentialStarts.stored(times.after));
        // Each keeps the time that it has left. Approvers are not shown them, so none may be revived.
        plan.rewritePersonRows(SignInRow.KIND, row -> SignInRow.endingEarlier(row, plan.back()));
        plan.rewritePersonRows(InvitationRow.KIND, row -> InvitationRow.endingEarlier(row, plan.back()));
    }

    private void correct(ClientRow row) {
        String client = row.client().name();
        List<Credential> credentials =
                row.credentials().stream().map(each -> corrected(client, each)).toList();
        List<EnrolledEvidence> evidence = row.evidence().stream()
                .map(each -> new EnrolledEvidence(
                        each.name(),
                        each.text(),
                        each.until().map(end -> plan.revive("the evidence " + each.name() + " of " + client, end))))
                .toList();
        if (!evidence.equals(row.evidence()) || !ends(credentials).equals(ends(row.credentials()))) {
            new ClientRow(row.client(), credentials, evidence).stored("", false).ifPresent(plan::put);
        }
    }

    private static List<Long> ends(List<Credential> credentials) {
        return credentials.stream().map(Credential::expires).toList();
    }

    private Credential corrected(String client, Credential credential) {
        String what = "the credential " + credential.info().id() + " of " + client;
        Optional<Start> start = known.stream()
                .filter(each -> each.isOf(client, credential.expires()))
                .findFirst();
        long excess = credential.info().kmipCertificate().isPresent() ? 0 : excess(credential, start);
        long moved = credential.expires() - excess;
        // One that moves back by less than the token's time does may have expired, and be valid again.
        boolean hasExpired = credential.expires() <= plan.now() + plan.back();
        long end = excess == 0 || (hasExpired && excess < plan.back()) ? plan.revive(what, moved) : moved;
        if (excess > 0) {
            plan.tell(what + " was made at the wrong time, and ends at " + TimeCorrection.time(end));
        }
        start.ifPresent(made -> after.add(new Start(client, end, Math.min(made.clock(), plan.now()), 0)));
        return new Credential(
                credential.digest(), credential.certificate(), end, credential.account(), credential.wrappedKey());
    }

    /** By how much the wrong time has put off its end. Of one that an earlier release made, only an end beyond the longest life tells. */
    private long excess(Credential credential, Optional<Start> start) {
        long excess = start.map(made -> plan.isFuture(made.clock()) ? plan.back() : Math.min(plan.back(), made.ahead()))
                .orElse(
                        plan.isFuture(credential.expires() - TimeUnit.DAYS.toMillis(Clients.MAX_DAYS))
                                ? plan.back()
                                : 0);
        return excess > TimeCorrection.SKEW.toMillis() ? excess : 0;
    }
}
