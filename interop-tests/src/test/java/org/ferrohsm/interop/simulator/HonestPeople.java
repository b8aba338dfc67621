// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.core.governance.approval.Emergency;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;

/** Runs commands as the manual says: ask, collect the votes, repeat. While all is calm, each such task must come to an end. */
final class HonestPeople {
    /** A task can need several approvals, such as one for each version of a key. */
    private static final int MOST_REQUESTS = 5;

    private final World world;
    private boolean eveObjects;

    HonestPeople(World world) {
        this.world = world;
    }

    /** Runs a command to its end, which can be a refusal. */
    Outcome run(String line) {
        return run(line, outcome -> {});
    }

    /** {@code check} sees each of the command's answers. */
    Outcome run(String line, Consumer<Outcome> check) {
        Outcome outcome = withVotes(() -> {
            Outcome answer = once(Account.ROOT, line);
            check.accept(answer);
            return answer;
        });
        if (lacksPeople(outcome) && world.progress.isCalm() && canMeetEveryRule()) {
            fail("a request needs more people than there are", outcome.text());
        }
        if (outcome.isFault() && !outcome.text().contains("this is a bug") && !world.place.hasBadFile("")) {
            if (world.progress.isCalm()) {
                fail(Commands.verb(line) + " fails although nothing is wrong", outcome.text());
            } else if (world.progress.mayHideDamage()) {
                world.truth.requireError("a changed row stops a task", outcome.text());
            }
        }
        return outcome;
    }

    /** Whether that refusal is right is for {@link #run} to judge. */
    private static boolean lacksPeople(Outcome outcome) {
        return outcome.text().contains("not enough approvers for that:");
    }

    private boolean canMeetEveryRule() {
        return world.token.policy().stream()
                .flatMap(policy -> Stream.of(true, false).map(policy::mostSeats))
                .allMatch(seats -> world.token.fills(seats, key -> true));
    }

    /** Runs a command, and after a refusal the commands that it advises. */
    Outcome runWithAdvice(String line) {
        Outcome outcome = run(line);
        Set<String> followed = new HashSet<>();
        while (outcome.kind() == Outcome.Kind.REFUSED && !followed.containsAll(Commands.advisedIn(outcome.text()))) {
            Commands.advisedIn(outcome.text()).stream().filter(followed::add).forEach(this::run);
            outcome = run(line);
        }
        return outcome;
    }

    /** Runs a command that the manual promises, so that no refusal may be the last word. */
    Outcome achieve(String line) {
        return achieve(line, refusal -> false);
    }

    /** Runs a command that the manual promises, except for the refusals whose text {@code isRight} accepts. */
    Outcome achieve(String line, Predicate<String> isRight) {
        Outcome outcome = runWithAdvice(line);
        if (outcome.kind() == Outcome.Kind.REFUSED
                && world.progress.isCalm()
                && !eveObjects
                && !lacksPeople(outcome)
                && !isRight.test(outcome.text())) {
            fail(Commands.verb(line) + " is refused, and no remedy helps", outcome.text());
        }
        return outcome;
    }

    Outcome once(Account account, String line) {
        world.say(account + " runs `" + line + "`");
        Outcome outcome = world.act(() -> {
            Outcome first = world.node.command(account, line);
            return first.kind() == Outcome.Kind.REFUSED && first.text().contains("--token")
                    ? world.node.command(account, line + " --token slot:0")
                    : first;
        });
        // The command has warned that nothing outside the store shows this change.
        world.hasUnsavedChange |= outcome.text().contains("not saved yet") && !world.setup.hasAnchor;
        if (!outcome.isDone() && !outcome.isWaiting()) {
            world.say(outcome.toString());
        }
        return outcome;
    }

    /** Makes a call, and repeats it after each approval that it needs. */
    Outcome withVotes(Supplier<Outcome> call) {
        Outcome outcome = call.get();
        for (int requests = 0; outcome.isWaiting(); requests++) {
            Optional<Ballots.Ballot> ballot = world.ballots.namedIn(outcome);
            if (ballot.isEmpty() || !approve(ballot.get())) {
                return outcome;
            }
            if (requests == MOST_REQUESTS) {
                fail("a call asks for approval again and again", ballot.get().headline());
                return outcome;
            }
            outcome = call.get();
        }
        return outcome;
    }

    /** The approvers vote one after the other. Returns whether that was enough. */
    boolean approve(Ballots.Ballot ballot) {
        if (eveObjects && world.ballots.vote(ballot, "eve", Verdict.DENY).isDone()) {
            world.say("eve denies: " + ballot.headline());
            return false;
        }
        List<String> voters = new ArrayList<>();
        for (String voter : Prepared.VOTERS) {
            if (world.ballots.isAsked(ballot, voter)
                    && world.ballots.is(ballot, RequestState.PENDING)
                    && world.ballots.vote(ballot, voter, Verdict.APPROVE).isDone()) {
                voters.add(voter);
            }
        }
        world.say(voters + " approve: " + ballot.headline());
        boolean isByApprover = ballot.request.subject().requester().describe().contains(Account.EVE.id());
        boolean hasEnoughPeople = ballot.request.quorum().parts().stream()
                .allMatch(part -> world.token.fills(part.counts(), key -> true));
        // Several rules can together need more people than there are. The request is opened if an emergency can
        // complete it.
        Emergency emergency = ballot.request.emergency();
        boolean needsEmergency = !hasEnoughPeople
                && emergency != null
                && world.token.fills(emergency.quorum().counts(), key -> true);
        if (world.ballots.is(ballot, RequestState.PENDING)
                && world.progress.isCalm()
                && !isByApprover
                && !needsEmergency) {
            fail(
                    hasEnoughPeople
                            ? "all approvers together cannot complete a request"
                            : "a request needs more people than there are",
                    ballot.request.quorum().toString());
        }
        return world.ballots.is(ballot, RequestState.APPROVED);
    }

    /** Does a task while Eve denies every request. If she stops it, the others remove her, as the runbook says. */
    Outcome againstEve(Supplier<Outcome> task) {
        Impossible.unless(
                world.token.keys().values().stream().anyMatch(world.quorum::isProtected), "no approver may be spare");
        eveObjects = true;
        try {
            Outcome outcome = task.get();
            if (!outcome.isWaiting()) {
                return outcome;
            }
            if (run("approver remove eve --person").isWaiting() && world.progress.isCalm()) {
                fail("one approver stops a task, and the remedy against them", "");
            }
            return task.get();
        } finally {
            eveObjects = false;
        }
    }

    private void fail(String symptom, String detail) {
        world.fail(Check.PROGRESS, symptom, detail);
    }
}
