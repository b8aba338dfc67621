// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.OverviewOperations.Role;
import org.ferrohsm.core.admin.ServiceOperations.CastVote;
import org.ferrohsm.core.admin.ServiceOperations.PasskeyVote;
import org.ferrohsm.core.admin.ServiceOperations.RequestInfo;
import org.ferrohsm.core.admin.ServiceOperations.RequestPage;
import org.ferrohsm.core.admin.ServiceOperations.VoteComment;
import org.ferrohsm.core.admin.ServiceOperations.VotingPasskey;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.approval.Assertion;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.change.RequestFile;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.service.GovernanceService;

/** Approval requests for clients. A client sees its own; with the right "review" it sees all, and can submit votes. */
public final class RequestViews {
    private static final int MAX_PAGE_BYTES = 2 << 20;

    private final GovernanceService governance;
    private final Clock clock;

    public RequestViews(GovernanceService governance, Clock clock) {
        this.governance = governance;
        this.clock = clock;
    }

    /** Leaves out the passkeys, which only matter for voting on one request. */
    public RequestPage list(Viewer caller, String state, String search, long from, long limit) {
        if (from < 0 || limit < 1) {
            throw Fault.ARGUMENTS_BAD.because("a page must have room for a request");
        }
        People people = people(caller);
        List<RequestRecord> visible =
                open(caller.token()).filter(each -> isVisible(caller, each)).toList();
        List<RequestRecord> matching = visible.stream()
                .filter(each ->
                        (state.isEmpty() || lower(each.state()).equals(state)) && mentions(each.request(), search))
                .sorted(Comparator.comparing(each -> !awaits(caller, each, people)))
                .toList();
        List<RequestInfo> page = new ArrayList<>();
        long bytes = 0;
        for (long at = from; at < matching.size() && page.size() < limit && bytes < MAX_PAGE_BYTES; at++) {
            RequestInfo request = view(matching.get((int) at), people, List.of());
            page.add(request);
            bytes += request.encoded().length
                    + request.votes().stream()
                            .mapToLong(vote -> vote.encoded().length)
                            .sum();
        }
        return new RequestPage(
                page,
                matching.size() - from > page.size() ? Optional.of(from + page.size()) : Optional.empty(),
                matching.size(),
                visible.stream()
                        .filter(each -> each.state() == RequestState.PENDING)
                        .count());
    }

    static boolean mentions(Request request, String search) {
        return search.isEmpty()
                || Stream.of(
                                request.label(),
                                request.subject().requester().text(),
                                request.purpose(),
                                request.description())
                        .anyMatch(text -> text != null
                                && text.toLowerCase(Locale.ROOT).contains(search.toLowerCase(Locale.ROOT)));
    }

    static Role role(Viewer caller, RequestRecord record, People people) {
        List<Approver> theirs = people.all().stream()
                .filter(each -> caller.persons().contains(each.person()))
                .toList();
        if (theirs.stream().anyMatch(each -> record.votes().containsKey(each.name()))) {
            return Role.VOTED;
        }
        if (theirs.stream().anyMatch(each -> canVote(each, record.request()))) {
            return Role.APPROVER;
        }
        RequesterId requester = record.request().subject().requester();
        boolean asks = isOwn(caller, record)
                || caller.persons().stream().anyMatch(requester::names)
                || theirs.stream().anyMatch(each -> each.asks(requester));
        return asks ? Role.REQUESTER : Role.ONLOOKER;
    }

    /** Whether a request lacks a vote that the caller can give. */
    static boolean awaits(Viewer caller, RequestRecord record, People people) {
        return record.state() == RequestState.PENDING && role(caller, record, people) == Role.APPROVER;
    }

    private static boolean canVote(Approver approver, Request request) {
        return !approver.asks(request.subject().requester())
                && !Collections.disjoint(approver.groups(), request.quorum().groups());
    }

    public RequestInfo withdraw(ClientCall caller, UUID id) {
        if (!isOwn(caller, require(caller, id))) {
            throw caller.refuse("can only withdraw its own requests");
        }
        governance.withdraw(caller.session(), id);
        return show(caller, id);
    }

    /** A hash of what {@link #list} would return. */
    public long version(Viewer caller) {
        return Integer.toUnsignedLong(open(caller.token())
                .filter(each -> isVisible(caller, each))
                .map(each -> List.of(
                        each.request().id(), each.state().name(), each.votes().keySet()))
                .toList()
                .hashCode());
    }

    /** When each undecided request was opened, oldest first. */
    public List<Long> pendingSince(UUID token) {
        return open(token)
                .filter(each -> each.state() == RequestState.PENDING)
                .map(each -> each.request().opened())
                .toList();
    }

    public RequestFile file(Viewer caller, UUID id) {
        return new RequestFile(require(caller, id).request(), governance.changeText(caller.token(), id));
    }

    public Optional<RequestedFiles> files(Viewer caller, UUID id) {
        RequestFile file = file(caller, id);
        if (file.text().isEmpty() && FileList.isSubjectOf(file.request())) {
            throw Fault.OBJECT_HANDLE_INVALID.because(
                    "the list of files is not kept once a request has ended without a vote");
        }
        return file.files();
    }

    public RequestInfo show(Viewer caller, UUID id) {
        RequestRecord record = require(caller, id);
        // A requester learns who has voted, but not who else could.
        return view(record, governance.people(caller.token()), passkeys(record.request(), people(caller)));
    }

    People people(Viewer caller) {
        return caller.has(Right.REVIEW) ? governance.people(caller.token()) : People.NOBODY;
    }

    public RequestInfo vote(Viewer caller, UUID id, Vote vote) {
        caller.require(Right.REVIEW);
        governance.vote(caller.token(), require(caller, id).request().id(), vote);
        return show(caller, id);
    }

    public List<VoteComment> comments(Viewer caller, UUID id) {
        return require(caller, id).votes().values().stream()
                .filter(vote -> !vote.comment().isEmpty())
                .map(vote -> new VoteComment(vote.encode(), vote.comment()))
                .toList();
    }

    public RequestInfo vote(Viewer caller, UUID id, PasskeyVote vote, String comment) {
        caller.require(Right.REVIEW);
        byte[] digest = require(caller, id).request().digest();
        Verdict verdict = Arrays.stream(Verdict.values())
                .filter(each -> lower(each).equals(vote.verdict()) && vote.time() >= 0)
                .findFirst()
                .orElseThrow(() ->
                        Fault.ARGUMENTS_BAD.because("a vote needs a time, and the verdict approve, deny or revoke"));
        byte[] key = governance.people(caller.token()).all().stream()
                .map(Approver::key)
                .filter(each -> Passkey.decode(each)
                        .filter(passkey -> Arrays.equals(passkey.id(), vote.id()))
                        .isPresent())
                .findFirst()
                .orElseThrow(() ->
                        Fault.FUNCTION_REJECTED.because("the passkey does not belong to an approver of this token"));
        return vote(
                caller,
                id,
                new Vote(
                        digest,
                        verdict,
                        key,
                        vote.time(),
                        vote.signature(),
                        new Assertion(vote.authenticatorData(), vote.clientData()),
                        comment));
    }

    private Stream<RequestRecord> open(UUID token) {
        return governance.requests(token).stream().filter(each -> !each.isOverdue(clock.millis()));
    }

    RequestRecord require(Viewer caller, UUID id) {
        return governance
                .request(caller.token(), id)
                .filter(each -> isVisible(caller, each))
                .orElseThrow(
                        () -> Fault.OBJECT_HANDLE_INVALID.because("this client cannot see a request with that id"));
    }

    static boolean isVisible(Viewer caller, RequestRecord record) {
        return caller.has(Right.REVIEW) || isOwn(caller, record);
    }

    private static boolean isOwn(Viewer caller, RequestRecord record) {
        return record.request().subject().requester().isClient(caller.client().name());
    }

    RequestInfo view(RequestRecord record, People people, List<VotingPasskey> passkeys) {
        Request request = record.request();
        Subject subject = request.subject();
        Long mechanism = subject.mechanism();
        List<CastVote> votes = new ArrayList<>();
        record.votes()
                .forEach((name, vote) -> votes.add(new CastVote(
                        people.with(vote.key()).map(Approver::person).orElse(name),
                        lower(vote.verdict()),
                        vote.time(),
                        vote.encode())));
        return new RequestInfo(
                request.id(),
                lower(record.isOverdue(clock.millis()) ? RequestState.EXPIRED : record.state()),
                subject.operation().toString(),
                request.label(),
                request.tags(),
                mechanism == null ? "" : Ckm.name(mechanism),
                subject.requester().text(),
                Objects.toString(request.description(), ""),
                Objects.toString(request.purpose(), ""),
                request.quorum().toString(),
                request.uses(),
                request.opened(),
                Objects.requireNonNullElse(record.usableUntil(), request.decideBy()),
                RequestWording.reason(record, people),
                Optional.ofNullable(subject.data()),
                request.digest(),
                request.encode(),
                votes,
                request.passkeys(),
                passkeys);
    }

    static List<VotingPasskey> passkeys(Request request, People people) {
        return people.all().stream()
                .filter(each -> request.passkeys() && canVote(each, request))
                .flatMap(
                        each -> Passkey.decode(each.key())
                                .map(key -> new VotingPasskey(each.person(), key.origin(), key.id()))
                                .stream())
                .toList();
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
