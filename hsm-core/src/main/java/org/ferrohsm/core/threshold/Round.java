// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.threshold;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.engine.RunningCall;
import org.jspecify.annotations.Nullable;

/** One question to several co-signers, whose answers come as they arrive. A member that is lagging is only asked if the others are not enough. */
final class Round {
    private final Links links;
    private final List<Card> members;
    private final Function<Card, Question> question;
    private final long began = System.nanoTime();
    private final BlockingQueue<Answer> arrived = new LinkedBlockingQueue<>();
    private final List<Card> awaited = new ArrayList<>();
    private final List<Card> postponed = new ArrayList<>();
    private long deadline;

    Round(Links links, List<Card> members, long deadline, Function<Card, Question> question) {
        this.links = links;
        this.members = members;
        this.deadline = deadline;
        this.question = question;
        // This call only waits from here on, so it must not keep other calls from their turn.
        RunningCall.suspend();
        for (Card member : members) {
            if (links.link(member.name()).isLagging()) {
                postponed.add(member);
            } else {
                ask(member);
            }
        }
    }

    private void ask(Card member) {
        Link link = links.link(member.name());
        long until = deadline;
        awaited.add(member);
        links.start(member, () -> link.ask(member, question.apply(member), until), arrived::add);
    }

    private void askPostponed() {
        postponed.forEach(this::ask);
        postponed.clear();
    }

    /** The next answer; empty once every member has had one. After the deadline, that says that the member is silent. */
    Optional<Answer> next() {
        Answer answer = null;
        if (!postponed.isEmpty()) {
            answer = awaited.isEmpty() ? null : await(began + Link.PATIENCE_NANOS);
            if (answer == null) {
                askPostponed();
            }
        }
        if (awaited.isEmpty()) {
            return Optional.empty();
        }
        answer = answer == null ? await(deadline + Link.PATIENCE_NANOS) : answer;
        if (answer == null) {
            answer = Answer.failure(awaited.get(0), Answer.Kind.UNAVAILABLE, "does not answer");
        }
        return awaited.remove(answer.member()) ? Optional.of(answer) : next();
    }

    /** The next answer, if there is one by a value of {@link System#nanoTime}. */
    Optional<Answer> nextBefore(long until) {
        askPostponed();
        Answer answer = awaited.isEmpty() ? null : await(until);
        return answer == null || awaited.remove(answer.member()) ? Optional.ofNullable(answer) : nextBefore(until);
    }

    /** The members that have not answered yet. */
    List<Card> outstanding() {
        return Stream.concat(awaited.stream(), postponed.stream()).toList();
    }

    /** Everybody's answer, in the order of the members. */
    List<Answer> all() {
        return all(0);
    }

    /** The same. Once {@code spare} other members could stand in for all who have failed or are silent, half of the time left is kept for them. */
    List<Answer> all(int spare) {
        askPostponed();
        List<Answer> answers = new ArrayList<>();
        boolean isHalved = false;
        while (!awaited.isEmpty()) {
            long failed = answers.stream()
                    .filter(answer -> !answer.isOk() && answer.kind() != Answer.Kind.RESTARTED)
                    .count();
            if (!isHalved && failed + awaited.size() <= spare) {
                deadline -= Math.max(0, deadline - System.nanoTime()) / 2;
                isHalved = true;
            }
            answers.add(next().orElseThrow());
        }
        answers.sort(Comparator.comparingInt(answer -> members.indexOf(answer.member())));
        return answers;
    }

    private @Nullable Answer await(long until) {
        try {
            return arrived.poll(until - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Fault.FUNCTION_FAILED.because("the thread was interrupted while it waited for co-signers", e);
        }
    }
}
