// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Web;

/** Steps on one new token, each followed by all rules. */
final class Round implements AutoCloseable {
    /** Enough for a call that needs one approval for each version. */
    private static final int MOST_APPROVALS = 8;

    /** The rules that have been broken so far. */
    final Set<String> broken = Collections.synchronizedSet(new LinkedHashSet<>());

    private final Doors doors;
    private final Model model;
    private final UseRules uses;
    private volatile Snapshot now;
    private volatile boolean raced;
    private boolean interrupted;

    Round(Site site, Kind kind, Policy policy) {
        doors = new Doors(site, kind, policy);
        model = new Model(doors);
        uses = new UseRules(doors, model);
        now = doors.raw.snapshot();
    }

    boolean hasCurrentKey(String name) {
        return !now.labelled(name).isEmpty();
    }

    /** Whether the second writer of the latest step has had its turn. */
    boolean hasRaced() {
        return raced;
    }

    /** Empty if the step does not apply to the token as it is. */
    Optional<Outcome> take(Step step) {
        raced = false;
        interrupted = false;
        Optional<Outcome> outcome = change(step);
        if (outcome.isPresent()) {
            doors.approvers.clear();
            uses.check(now, broken::add);
        }
        return outcome;
    }

    private Optional<Outcome> change(Step step) {
        Aim aim = new Aim(doors, model, now, step);
        if (!aim.applies()) {
            return Optional.empty();
        }
        Answer answer = untilApproved(step, aim);
        Outcome outcome = new Outcome(aim, answer, now, doors.raw.snapshot(), doors.approvers.spent(), interrupted);
        new ChangeRules(outcome, model, broken::add).check();
        model.follow(outcome, broken::add);
        now = outcome.after();
        return Optional.of(outcome);
    }

    /** Does what a caller does who is told to wait: fetches the result, or repeats the call. */
    private Answer untilApproved(Step step, Aim aim) {
        Step second = step.second();
        Answer answer = disturbed(step, () -> aim.move.call().apply(aim));
        for (int i = 0;
                i < MOST_APPROVALS && !answer.done() && !interrupted && !raced && doors.approvers.approveAll();
                i++) {
            Optional<String> result = Web.resultOf(answer);
            if (result.isPresent() && second != null && step.racesWhileWaiting()) {
                race(second);
                return doors.web.get(result.get());
            }
            answer = disturbed(
                    step,
                    () -> result.map(doors.web::get)
                            .orElseGet(() -> aim.move.call().apply(aim)));
        }
        return answer;
    }

    private Answer disturbed(Step step, Supplier<Answer> call) {
        Step second = step.second();
        return step.failing() ? failingEachWrite(call) : second != null ? racing(step, second, call) : call.get();
    }

    private Answer failingEachWrite(Supplier<Answer> call) {
        for (int write = 1; ; write++) {
            Writes.Disturbed attempt = doors.site.writes.failing(write, call);
            if (isLast(attempt)) {
                return attempt.answer();
            }
        }
    }

    /** Attempts that fail show which of the call's transactions makes the change. The first may also have to log in. */
    private Answer racing(Step step, Step second, Supplier<Answer> call) {
        int commit = 0;
        for (int i = 0; i < 2; i++) {
            Writes.Disturbed attempt = doors.site.writes.failingTheChange(call);
            if (isLast(attempt)) {
                return attempt.answer();
            }
            if (step.racesWhileWaiting() && attempt.answer().text().contains("Type yes")) {
                doors.site.node.duringNextQuestion(() -> race(second));
                return call.get();
            }
            commit = attempt.write();
        }
        return doors.site.writes.delaying(commit, () -> race(second), call).answer();
    }

    /** An attempt that has failed and changed nothing can be repeated. Any other is judged. */
    private boolean isLast(Writes.Disturbed attempt) {
        if (attempt.write() == 0) {
            return true;
        }
        interrupted = attempt.answer().done() || !doors.raw.snapshot().hasSameItems(now);
        return interrupted;
    }

    private void race(Step second) {
        try {
            raced = change(second).isPresent();
        } catch (RuntimeException | AssertionError e) {
            // The first call would take it for its own failure.
            broken.add("the second writer could not finish: " + e);
        }
    }

    @Override
    public void close() {
        doors.close();
    }
}
