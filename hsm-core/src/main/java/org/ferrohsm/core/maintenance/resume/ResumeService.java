// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.resume;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.LogFork;
import org.ferrohsm.core.admin.OtherHistory;
import org.ferrohsm.core.backup.history.Divergence;
import org.ferrohsm.core.backup.history.Trace;
import org.ferrohsm.core.backup.restore.Branch;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.Resumption;
import org.ferrohsm.core.governance.StorePolicyEnforcer;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/** Shows a store's other history, and takes it or sets it aside in one transaction. */
public record ResumeService(ResumeParts parts) {
    /** See {@link org.ferrohsm.core.admin.StoreOperations#otherHistory}. */
    public Optional<OtherHistory> describe() {
        RunningCall.slow();
        // The anchors can only be asked once a log that has gone back is usable again.
        parts.watch().look(false);
        parts.anchoring().deliver();
        return compare()
                .map(other -> parts.store()
                        .read(tx -> other.plan(
                                tx,
                                true,
                                (plans, rows) -> new OtherHistory(
                                        other.id(),
                                        summary(other),
                                        ChangeList.lines(other.theirs()),
                                        other.ours(tx)
                                                .filter(any -> other.branch
                                                        .orElseThrow()
                                                        .isComplete())
                                                .map(ChangeList::lines)
                                                .orElse(List.of()),
                                        obstacles(other, plans),
                                        plans.stream()
                                                .filter(TokenPlan::needsLogin)
                                                .map(plan -> (long) plan.description.slot())
                                                .toList(),
                                        other.canBeTaken()))));
    }

    private List<String> summary(Comparison other) {
        List<String> lines = new ArrayList<>();
        other.branch.ifPresent(branch -> {
            lines.add(Divergence.sentence(branch));
            lines.add("that history is in the chain " + branch.chains().get(0).chain() + " of " + branch.place());
        });
        other.thirds.stream()
                .filter(third -> !other.included().contains(third))
                .forEach(third -> lines.add(
                        "a further history, written by " + third.writer() + ", needs a separate decision afterwards"));
        other.unknown.stream().limit(1).map(Trace::sentence).forEach(lines::add);
        other.whyUnread().ifPresent(lines::add);
        lines.addAll(parts.watch().unread());
        lines.addAll(parts.watch().doubts());
        return lines;
    }

    private static List<String> obstacles(Comparison other, List<TokenPlan> plans) {
        return Stream.concat(
                        other.obstacles().stream(),
                        plans.stream()
                                .flatMap(plan ->
                                        plan.obstacles().stream().map(what -> "in " + plan.title() + ", " + what)))
                .toList();
    }

    /** Reads the places, and compares the next history. Records that no place has go with it. */
    private Optional<Comparison> compare() {
        RunningCall.slow();
        Divergence found = parts.watch().look(true);
        List<Divergence.Explained> open = found.open();
        if (open.isEmpty() && found.unknown().isEmpty()) {
            parts.watch().unread().stream().findFirst().ifPresent(why -> {
                throw Fault.DEVICE_ERROR.because("no other history is known, but " + why);
            });
            return Optional.empty();
        }
        return Optional.of(new Comparison(
                parts, open.stream().map(Divergence.Explained::branch).toList(), found.unknown()));
    }

    /** See {@link org.ferrohsm.core.admin.StoreOperations#resume}. */
    public void resume(Requester requester, String id, OtherHistory.Choice choice, List<TokenAccess> logins) {
        Comparison other = compare()
                .filter(found -> found.id().equals(id))
                .orElseThrow(
                        () -> Fault.FUNCTION_FAILED.because(
                                "the other history is no longer the one that was shown: stop every copy of the store, and try again"));
        boolean takes = choice != OtherHistory.Choice.SET_ASIDE;
        Map<UUID, TokenAccess> destroyed = new HashMap<>();
        StorePolicyEnforcer.throwAll(parts.store()
                .write(tx -> other.plan(tx, takes, (plans, rows) -> {
                    requirePossible(other, plans, choice, logins);
                    for (TokenPlan plan : plans) {
                        login(plan, logins)
                                .ifPresent(login -> plan.destroyed().forEach(object -> destroyed.put(object, login)));
                    }
                    return plans.stream()
                            .filter(TokenPlan::needsVotes)
                            .flatMap(plan -> plan
                                    .resumption(requester)
                                    .ask(tx, rows.filter(any -> plan.needsOtherVotes()))
                                    .map(refusal -> refusal.withPrefix("in " + plan.title() + ", "))
                                    .stream())
                            .toList();
                })));
        // Opening an object can write to the store, so it cannot be done in the transaction.
        Map<UUID, HsmObject> opened = new HashMap<>();
        destroyed.forEach((object, login) -> opened.computeIfAbsent(object, login::load));
        parts.watch()
                .settle(
                        other.branch,
                        other.unknown,
                        outcomeOf(choice),
                        requester.actor(),
                        settlement -> parts.store()
                                .write(tx -> other.plan(tx, takes, (plans, rows) -> {
                                    requirePossible(other, plans, choice, logins);
                                    plans.forEach(plan -> apply(
                                            tx, plan, plan.resumption(requester), rows, login(plan, logins), opened));
                                    settlement.accept(tx);
                                    return true;
                                })));
        if (choice == OtherHistory.Choice.TAKE) {
            other.included().forEach(third -> settleAsTaken(third, requester));
        }
        // Until an anchor or a place has this, another rewind would undo it unnoticed.
        parts.anchoring().deliver(parts.checkpoints().make());
    }

    private static LogFork.Outcome outcomeOf(OtherHistory.Choice choice) {
        return switch (choice) {
            case TAKE -> LogFork.Outcome.TAKEN;
            case TAKE_PART -> LogFork.Outcome.PARTLY;
            case SET_ASIDE -> LogFork.Outcome.ASIDE;
        };
    }

    private void settleAsTaken(Branch third, Requester requester) {
        parts.watch()
                .settle(
                        Optional.of(third),
                        List.of(),
                        LogFork.Outcome.TAKEN,
                        requester.actor(),
                        settlement -> parts.store().write(tx -> {
                            settlement.accept(tx);
                            return true;
                        }));
    }

    private static void apply(
            StoreWriter tx,
            TokenPlan plan,
            Resumption resumption,
            Optional<StoreReader> theirs,
            Optional<TokenAccess> login,
            Map<UUID, HsmObject> opened) {
        if (plan.needsOtherVotes()) {
            theirs.ifPresent(rows -> resumption.requireVotesOf(tx, rows));
        }
        if (plan.needsVotes()) {
            resumption.spend(tx);
        }
        plan.apply(tx, resumption, theirs, login, opened);
    }

    private static Optional<TokenAccess> login(TokenPlan plan, List<TokenAccess> logins) {
        return logins.stream()
                .filter(login -> login.token().equals(plan.token) && login.role() == Role.USER)
                .findFirst();
    }

    private static void requirePossible(
            Comparison other, List<TokenPlan> plans, OtherHistory.Choice choice, List<TokenAccess> logins) {
        choice.requirePossible(other.canBeTaken(), obstacles(other, plans));
        for (TokenPlan plan : plans) {
            if (plan.needsOtherVotes() && other.whyUnread().isPresent()) {
                throw Fault.ACTION_PROHIBITED.because(
                        "the other history has changed the policy or the approvers of " + plan.title()
                                + ", so the votes of this store's approvers are not enough while that history's backup chain cannot be read: repair that backup chain, or restore the history that you want to keep (docs/runbooks/history.md)");
            }
            if (plan.needsLogin() && login(plan, logins).isEmpty()) {
                throw Fault.USER_NOT_LOGGED_IN.because(
                        "moving destroyed keys to the trash needs the user PIN of " + plan.title());
            }
        }
    }
}
