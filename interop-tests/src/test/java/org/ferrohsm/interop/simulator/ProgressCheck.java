// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Check 4: honest people can finish. It ends all faults, and follows the remedies that the product prints, and then the runbooks. After
 * that every key must work, and {@link HonestPeople} must be able to end their tasks.
 */
final class ProgressCheck {
    /** What has happened to production's store, from the mildest. */
    enum Harm {
        NONE,
        LOST_USES,
        LOST_CHANGES,
        CHANGED_ROWS
    }

    private final World world;
    private Harm harm = Harm.NONE;

    private boolean isSettled = true;
    private boolean hasGoneBack;
    private boolean hadChangedRows;
    private boolean isHopeless;

    ProgressCheck(World world) {
        this.world = world;
    }

    /** Whether nothing has gone wrong since all was last seen to work. */
    boolean isCalm() {
        return isSettled && !hadChangedRows;
    }

    /** Whether all was seen to work, although a changed row may still be there. Even a restore can bring one along. */
    boolean mayHideDamage() {
        return isSettled && hadChangedRows;
    }

    boolean hasGoneBack() {
        return hasGoneBack;
    }

    /** Whether no remedy is left, so that the run ends. */
    boolean isHopeless() {
        return isHopeless;
    }

    Harm harm() {
        return harm;
    }

    void disturb(Harm done) {
        isSettled = false;
        hasGoneBack |= done == Harm.LOST_CHANGES;
        hadChangedRows |= done == Harm.CHANGED_ROWS;
        harm = Collections.max(List.of(harm, done));
    }

    /** Production has a new store. */
    void beginAgain() {
        hasGoneBack = false;
        harm = Harm.NONE;
    }

    /** A backup has the damaged entries that the token can do without, so a restore can bring them along. A salvage leaves them out. */
    void noteRestoredDamage() {
        if (hadChangedRows
                && world.truth.errors().stream().anyMatch(error -> error.contains("some keys or tasks fail"))) {
            disturb(Harm.CHANGED_ROWS);
        }
    }

    /** No change of the policy or the people may leave a group with too few. */
    void requireEnoughPeople() {
        for (JsonNode terms : world.token
                .policy()
                .map(policy -> policy.document().findParents("approvals"))
                .orElse(List.of())) {
            if (!world.token.fills(Rules.seats(terms), key -> true)) {
                fail(
                        "a group has fewer people than its quorum",
                        terms.path("approvals").toString());
            }
        }
    }

    Outcome settle(Dice dice) {
        world.awaitSenders();
        world.workload.useAll(dice);
        world.truth.examine();
        endFaults();
        List<String> trouble = troubleAfterAdvice(dice);
        if (!trouble.isEmpty()) {
            if (harm.compareTo(Harm.LOST_USES) <= 0 && !world.cannotResume) {
                fail(
                        "a store that has lost " + (harm == Harm.NONE ? "nothing" : "only records of use")
                                + " does not work again",
                        trouble.get(0));
            }

            if (harm == Harm.LOST_CHANGES
                    && !hadChangedRows
                    && trouble.get(0).contains("store resume")
                    && !world.cannotResume) {
                fail("`store resume` does not put a store back into service", trouble.get(0));
            }
            Outcome replaced = Disasters.replaceStore(world, dice);
            trouble = replaced.isDone() ? troubleAfterAdvice(dice) : List.of(replaced.text());
            isHopeless = !trouble.isEmpty();
            // Whoever damages the store or the place can destroy what no other backup has.
            if (isHopeless && !hadChangedRows && !world.place.hasBadFile("")) {
                fail("no runbook makes the store work again", trouble.get(0));
            }
        }
        if (isHopeless) {
            return new Outcome(Outcome.Kind.FAULT, trouble.get(0));
        }
        isSettled = true;
        world.hasLostEvidence &=
                harm != Harm.NONE || world.place.hasBadFile("") || world.played.contains("anchor-damaged");
        world.hasUnsavedChange &= harm != Harm.NONE;
        world.workload.repeatAll();
        world.workload.reopenAll();
        return Outcome.DONE;
    }

    private void endFaults() {
        world.say("all faults end");
        world.time.setError(Duration.ZERO);
        world.anchor.mount();
        world.place.volume.mount();
        world.place.makeReadable();
        world.place.refuseDeletion(false);
        world.site.start();
        world.keys.visitSafe();
        if (world.place.isFull()) {
            makeRoom();
        }
        world.awaitSenders();
    }

    /** Has old chains deleted before the disk is enlarged. What is deleted afterwards must not have been due before. */
    private void makeRoom() {
        world.site.settings.put("backup.days", "0");
        world.site.restart();
        world.honest.run("maintain");
        List<String> chains = world.place.chainsOf(world.site);
        List<String> replaced = new ArrayList<>(chains.subList(0, Math.max(0, chains.size() - 1)));
        // A store that was put back continues an older chain, which it may not delete before it has a new one.
        world.node
                .runtime()
                .continuousBackups()
                .chainsByEntry()
                .get(0)
                .forEach(current -> replaced.remove(current.chain()));
        world.place.enlarge();
        world.honest.run("maintain");
        if (!world.place.chainsOf(world.site).containsAll(replaced)) {
            fail("a full place keeps the chains that are due", chains.size() + " chains");
        }
    }

    private List<String> troubleAfterAdvice(Dice dice) {
        List<String> trouble = trouble(dice);
        if (trouble.isEmpty()) {
            return trouble;
        }
        world.say("the trouble is: " + trouble.get(0));
        if (harm.compareTo(Harm.LOST_USES) <= 0
                && world.setup.hasPlace
                && !world.hasLostEvidence
                && !world.hasHadOtherChanges
                && trouble.get(0).contains("store resume")) {
            fail("the loss of records of use needs a person", trouble.get(0));
        }
        Commands.advisedIn(String.join(" ", trouble)).forEach(line -> {
            if (line.equals("store resume")) {
                Disasters.resume(world, dice);
            } else {
                world.honest.run(line);
            }
        });
        Commands.replacingLostSeals(String.join(" ", trouble)).forEach(world.honest::run);
        world.keys.verifySafe();
        world.awaitSenders();
        return trouble(dice);
    }

    /** What {@code doctor} and the applications say on each node. */
    private List<String> trouble(Dice dice) {
        List<String> trouble = new ArrayList<>();
        for (Daemon node : world.site.nodes) {
            world.node = node;
            world.observe(Outcome.DONE);
            trouble.addAll(world.truth.errors());
            Optional.of(world.workload.start(dice))
                    .filter(Outcome::isFault)
                    .ifPresent(fault -> trouble.add(fault.text()));
        }
        return trouble;
    }

    private void fail(String symptom, String detail) {
        world.fail(Check.PROGRESS, symptom, detail);
    }
}
