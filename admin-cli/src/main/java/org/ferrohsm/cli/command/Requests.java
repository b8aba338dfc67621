// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.RequestFile;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.GovernedOperation;

/** The approval requests of a session's token, decoded. */
public record Requests(GovernanceOperations governance, long session) {
    /** Oldest first. */
    public List<RequestRecord> open() {
        return governance.requests(session).stream().map(RequestRecord::decode).toList();
    }

    public Optional<RequestRecord> find(UUID id) {
        return governance.request(session, id).map(RequestRecord::decode);
    }

    /** A request with the text that it is about, if it has one. */
    public RequestFile file(Request request) {
        GovernedOperation operation = request.subject().operation();
        if (operation != GovernedOperation.CHANGE
                && operation != GovernedOperation.POLICY
                && !FileList.isSubjectOf(request)) {
            return new RequestFile(request, Optional.empty());
        }
        return new RequestFile(request, governance.changeText(session, request.id()));
    }

    public RequestState state(UUID id) {
        return RequestState.valueOf(governance.state(session, id));
    }

    public RequestRecord vote(UUID id, Vote vote) {
        return RequestRecord.decode(governance.vote(session, id, vote.encode()));
    }

    /** Those who decide a request: the token's approvers or, for the first change, those that it brings. */
    public People voters(Request request) {
        if (request.subject().operation() != GovernedOperation.CHANGE
                || governance.policy(session).isPresent()) {
            return people();
        }
        return file(request)
                .text()
                .map(text -> ChangeText.decode(text).peopleAfter(People.NOBODY))
                .orElseGet(this::people);
    }

    /** The token's approvers, without those who are in no group and only read. */
    public People people() {
        People people = People.NOBODY;
        for (GovernanceOperations.Enrollment each : governance.approvers(session)) {
            if (!each.groups().isEmpty()) {
                people = people.plus(new Approver(
                        each.name(),
                        each.person(),
                        each.key(),
                        Set.copyOf(each.groups()),
                        Set.copyOf(each.accounts())));
            }
        }
        return people;
    }

    public long revision() {
        return governance.revision();
    }
}
