// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.governance.RequestView.Seen;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Emergency;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.crypto.engine.Engines;

/**
 * An approver's verdict on one request or on several, with one confirmation. Each request gets a vote of its own, so all are checked
 * before the first vote is sent.
 *
 * @param typed the approver's own comment
 */
record Sitting(
        Invocation invocation,
        BallotBox box,
        RequestView view,
        Confirmation confirmation,
        Verdict verdict,
        String typed) {
    private record Ballot(ShownRequest shown, String comment) {
        UUID id() {
            return shown.request().id();
        }
    }

    /** {@code key} is asked once, after the requests have been shown. */
    void decide(List<ShownRequest> requests, Supplier<ApproverKey> key) {
        List<Seen> seen = view.present(invocation, requests, verdict);
        if (seen.size() == 1) {
            Ballot ballot = ballot(seen.get(0));
            confirm(List.of(ballot));
            box.cast(invocation, ballot.id(), signed(ballot, key.get()));
        } else {
            decideAll(seen, key.get());
        }
    }

    private void decideAll(List<Seen> requests, ApproverKey key) {
        List<Ballot> ballots = new ArrayList<>();
        List<ShownRequest> skipped = new ArrayList<>();
        for (Seen seen : requests) {
            if (skips(seen.shown(), key)) {
                skipped.add(seen.shown());
            } else {
                ballots.add(ballot(seen));
            }
        }
        ballots.forEach(ballot -> requireCounts(ballot, key));
        if (!ballots.isEmpty()) {
            confirm(ballots);
        }
        List<UUID> cast = new ArrayList<>();
        for (int i = 0; i < ballots.size(); i++) {
            Ballot ballot = ballots.get(i);
            try {
                box.cast(invocation, ballot.id(), signed(ballot, key));
                cast.add(ballot.id());
            } catch (CliException | HsmException e) {
                // Other approvers vote at the same time, and a job withdraws its other requests after a denial.
                Optional<ShownRequest> now = fetchAgain(ballot.id());
                if (now.isEmpty() || !skips(now.get(), key)) {
                    reportFailure(cast, ballots.subList(i, ballots.size()), now.isPresent());
                    throw e;
                }
                skipped.add(now.get());
            }
        }
        if (verdict != Verdict.APPROVE) {
            requireStopped(skipped);
        }
    }

    private Ballot ballot(Seen seen) {
        return new Ballot(seen.shown(), VoteComment.of(invocation, seen, verdict, typed));
    }

    private void confirm(List<Ballot> ballots) {
        RequestView.confirm(invocation, ballots.stream().map(Ballot::shown).toList(), verdict, confirmation);
    }

    private Vote signed(Ballot ballot, ApproverKey key) {
        return Vote.cast(
                ballot.shown.request().digest(), verdict, key, Machine.clock().millis(), ballot.comment);
    }

    /** Whether a request is past this vote. If so, it is named. */
    private boolean skips(ShownRequest shown, ApproverKey key) {
        RequestState state = state(shown);
        boolean isPast = switch (verdict) {
            case APPROVE -> state == RequestState.APPROVED || state == RequestState.CONSUMED;
            case DENY -> state != RequestState.PENDING;
            case REVOKE -> state != RequestState.APPROVED;
        };
        boolean hasIt = verdict == Verdict.APPROVE && state == RequestState.PENDING && hasApproved(shown, key);
        if (isPast || hasIt) {
            invocation.remark("Skipping request " + shown.request().id() + ", which "
                    + (hasIt ? "already has your approval" : standing(state)) + ".");
        }
        return isPast || hasIt;
    }

    /** A passkey does not count towards the administration's part of a quorum, so it does not stand in for a key file there. */
    private static boolean hasApproved(ShownRequest shown, ApproverKey key) {
        Optional<String> me = shown.people().with(key.publicKey()).map(Approver::person);
        boolean passkeyWillDo = shown.request().quorum().parts().size() == 1;
        return shown.record().orElseThrow().votes().values().stream()
                .flatMap(vote -> shown.people().with(vote.key()).stream())
                .anyMatch(voter -> me.equals(Optional.of(voter.person())) && (passkeyWillDo || !voter.hasPasskey()));
    }

    /** Counts the vote by the token's rules, without sending it. */
    private void requireCounts(Ballot ballot, ApproverKey key) {
        RequestState state = state(ballot.shown);
        if (state.isOver()) {
            throw refused(ballot, standing(state) + ". Ask the requester for a new link");
        }
        RequestRecord record = ballot.shown.record().orElseThrow();
        Request request = record.request();
        Emergency emergency = request.emergency();
        long now = Machine.clock().millis();
        try {
            new VoteCounter(new Engines())
                    .cast(
                            record,
                            signed(ballot, key),
                            ballot.shown.people(),
                            now,
                            emergency != null && now - request.opened() >= emergency.after());
        } catch (HsmException e) {
            throw refused(
                    ballot,
                    "cannot take yours (" + PlainText.line(String.valueOf(e.getMessage()))
                            + "). To vote on the others, leave its id out");
        }
    }

    private static CliException refused(Ballot ballot, String why) {
        return new CliException(ExitCode.REFUSED, "no vote was sent, because request " + ballot.id() + " " + why);
    }

    private Optional<ShownRequest> fetchAgain(UUID id) {
        try {
            return Optional.of(box.fetch(id));
        } catch (CliException | HsmException e) {
            return Optional.empty();
        }
    }

    /** The first of {@code left} has failed. {@code isKnown} says whether that request has been seen without the vote since. */
    private void reportFailure(List<UUID> cast, List<Ballot> left, boolean isKnown) {
        List<String> lines = new ArrayList<>(List.of("Not all of your votes were cast:"));
        cast.forEach(id -> lines.add(id + ": cast"));
        lines.add(left.get(0).id() + (isKnown ? ": not cast" : ": sent, but not confirmed"));
        left.stream().skip(1).forEach(ballot -> lines.add(ballot.id() + ": not sent"));
        lines.add("Run the same command again. It skips the requests that have your vote.");
        invocation.remark(String.join("\n", lines));
    }

    /** Somebody who says no must not take success to mean that nothing is signed, if something was or still can be. */
    private void requireStopped(List<ShownRequest> skipped) {
        String unstopped = skipped.stream()
                .filter(shown -> !state(shown).isOver() || state(shown) == RequestState.CONSUMED)
                .map(shown -> "request " + shown.request().id() + " " + standing(state(shown))
                        + switch (state(shown)) {
                            case APPROVED -> ", which `ferrohsm approval revoke` takes back";
                            case PENDING -> ", which `ferrohsm approval deny` ends";
                            default -> "";
                        })
                .collect(Collectors.joining("; "));
        if (!unstopped.isEmpty()) {
            throw new CliException(ExitCode.REFUSED, "not all requests were stopped: " + unstopped);
        }
    }

    private static RequestState state(ShownRequest shown) {
        RequestRecord record = shown.record().orElseThrow();
        return record.isOverdue(Machine.clock().millis()) ? RequestState.EXPIRED : record.state();
    }

    private static String standing(RequestState state) {
        return switch (state) {
            case PENDING, APPROVED -> "is " + RequestText.name(state);
            case CONSUMED -> "has been carried out";
            case DENIED, REVOKED -> "was " + RequestText.name(state);
            case EXPIRED -> "has expired";
            case SUPERSEDED -> "was closed";
        };
    }
}
