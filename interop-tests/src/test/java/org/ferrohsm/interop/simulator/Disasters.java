// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What goes wrong with machines, disks and clocks, and the runbooks that replace a store. */
final class Disasters {
    static final List<Move> MOVES = List.of(
            event(
                    "time-passes",
                    (world, dice) -> pass(
                            world, Duration.parse(dice.word("time", "PT2M", "PT2M", "PT40M", "PT2H", "PT25H", "P8D")))),
            event("snapshot", (world, dice) -> world.takeSnapshot()),
            disaster("crash", Disasters::crash),
            disaster(
                    "store-read-only",
                    (world, dice) -> world.node.faults().whileReadOnly(() -> world.workload.useAll(dice))),
            disaster("clock-jump", Disasters::jump),
            disaster("revert", (world, dice) -> goBack(world, dice, Disasters::revert)),
            disaster(
                    "failover",
                    Need.STANDBY,
                    (world, dice) -> goBack(world, dice, (same, standby) -> world.site.database.revert(standby))),
            disaster("copy-runs", Disasters::runCopy),
            disaster("early-copy-decides", Need.PLACE, Disasters::decideInEarlyCopy),
            disaster("copy-resumes", Need.PLACE, Disasters::resumeEachOther),
            disaster("lost-copy-runs", Need.PLACE, SecondRevert::runCopy),
            disaster("copy-of-copy-runs", Need.PLACE, SecondRevert::runCopyOfCopy),
            disaster("removal-repeated", Need.PLACE, SecondRevert::repeatRemoval),
            disaster("early-copy-prunes", Need.PLACE, Disasters::pruneInEarlyCopy),
            disaster("second-revert", Need.PLACE, SecondRevert::play),
            new Move("resume", Move.Player.WORLD, Disasters::resume),
            event("disk-lost", Disasters::loseDisk),
            disaster("salvage", (world, dice) -> salvage(world).required()),
            disaster("old-machine", Need.REPLACED_MACHINE, Disasters::runOldMachine),
            disaster(
                    "place-away",
                    Need.PLACE,
                    (world, dice) -> unmount(world, world.place.volume, dice.chance("mount-point", 70))),
            disaster("place-full", Need.PLACE, (world, dice) -> place(world).fill()),
            disaster(
                    "place-keeps-files",
                    Need.PLACE,
                    (world, dice) -> place(world).refuseDeletion(true)),
            disaster("place-damaged", Need.PLACE, Disasters::damagePlace),
            disaster("settled-chain-damaged", Need.PLACE, Disasters::damageSettledChain),
            disaster(
                    "place-unreadable",
                    Need.PLACE,
                    (world, dice) -> place(world).makeUnreadable(PlaceDamage.anyFile(world, dice))),
            disaster("anchor-away", Need.ANCHOR, (world, dice) -> unmount(world, world.anchor, false)),
            disaster("anchor-damaged", Need.ANCHOR, Disasters::damageAnchor),
            event(
                    "disks-back",
                    (world, dice) -> Stream.of(world.anchor, world.place.volume).forEach(Volume::mount)));

    /** What a disaster needs. In a world without it nothing happens, and all stays calm. */
    private enum Need {
        NOTHING,
        STANDBY,
        REPLACED_MACHINE,
        PLACE,
        ANCHOR;

        boolean isMetIn(World world) {
            return switch (this) {
                case NOTHING -> true;
                case STANDBY -> world.setup.isPostgres;
                case REPLACED_MACHINE -> !world.replaced.isEmpty();
                case PLACE -> world.setup.hasPlace;
                case ANCHOR -> world.setup.hasAnchor;
            };
        }
    }

    private Disasters() {}

    private static Move event(String name, BiConsumer<World, Dice> action) {
        return new Move(name, Move.Player.WORLD, (world, dice) -> Outcome.of(() -> action.accept(world, dice)));
    }

    private static Move disaster(String name, BiConsumer<World, Dice> action) {
        return disaster(name, Need.NOTHING, action);
    }

    private static Move disaster(String name, Need need, BiConsumer<World, Dice> action) {
        return event(name, (world, dice) -> {
            Impossible.unless(need.isMetIn(world), "the world has no " + need);
            world.progress.disturb(ProgressCheck.Harm.NONE);
            action.accept(world, dice);
            world.workload.goOn(dice);
        });
    }

    private static void pass(World world, Duration much) {
        world.say(much + " pass");
        world.pass(much);
    }

    static Outcome restart(World world) {
        Outcome outcome = world.site.restart();
        forgetUnlessShown(world);
        return outcome;
    }

    /** Lets one write of a task go wrong. A node that has died is started again. */
    private static void crash(World world, Dice dice) {
        WriteFaults.Kind kind = dice.pick("fault", List.of(WriteFaults.Kind.values()));
        int writes = dice.below("writes", dice.chance("early", 60) ? 6 : 20);
        world.say(kind + " at write " + writes + " of this task");
        WriteFaults faults = world.node.faults();
        faults.arm(kind, writes);
        Moves.nested(world, dice);
        world.node.step();
        boolean hasHappened = faults.disarm();
        world.node.start();
        world.observe(new Outcome(Outcome.Kind.FAULT, "crashed"));
        forgetUnlessShown(world);
        Impossible.unless(hasHappened, "the task has fewer writes");
    }

    /** The clock is wrong during one task, or until the faults end. */
    private static void jump(World world, Dice dice) {
        world.time.setError(Duration.parse(dice.word("by", "PT3H", "PT3H", "P40D", "-PT3H")));
        world.say("the clock is ahead by " + world.time.error());
        if (dice.chance("briefly", 70)) {
            Tasks.any(world, dice);
            world.pass(Duration.ofSeconds(1));
            world.time.setError(Duration.ZERO);
            world.say("the clock is right again");
        }
    }

    /** Gives production an earlier state: that of a snapshot, or the one before a task that is done now. */
    static void goBack(World world, Dice dice, BiConsumer<World, List<Database.Row>> how) {
        Outcome readable = world.observe(Outcome.DONE);
        boolean isRecent = world.snapshots.isEmpty() || dice.chance("recent", 50);
        List<Database.Row> earlier = isRecent
                ? world.site.database.snapshot()
                : world.snapshots.get(dice.below("snapshot", 12) % world.snapshots.size());
        if (isRecent) {
            world.say("the earlier state is from now");
            Tasks.any(world, dice);
            world.workload.goOn(dice.part("before"));
        }
        world.awaitSenders();
        boolean lacksOnlyUses =
                readable.isDone() && Database.withoutLog(earlier).equals(world.site.database.contents());
        goBackTo(world, earlier, lacksOnlyUses ? ProgressCheck.Harm.LOST_USES : ProgressCheck.Harm.LOST_CHANGES, how);
    }

    /** The place and the anchor must already have all that is to be found there. */
    static void goBackTo(
            World world,
            List<Database.Row> earlier,
            ProgressCheck.Harm harm,
            BiConsumer<World, List<Database.Row>> how) {
        world.progress.disturb(harm);
        how.accept(world, earlier);
        world.workload.noteEarlierState();
        world.changedOutside();
        world.awaitSenders();
        forgetUnlessShown(world);
    }

    static void revert(World world, List<Database.Row> snapshot) {
        world.site.kill();
        world.site.database.revert(snapshot);
        world.say("the nodes start on the earlier state: " + world.site.start());
    }

    /** The checks exempt records that neither the place nor the anchor can show. */
    private static void forgetUnlessShown(World world) {
        boolean isShown =
                (world.setup.hasPlace || world.setup.hasAnchor) && !world.hasLostEvidence && !world.hasUnsavedChange;
        if (!isShown && world.progress.harm() != ProgressCheck.Harm.NONE) {
            world.forget();
        }
    }

    /** Starts a copy of production's disk with the same settings, works with it, and deletes it. */
    private static void runCopy(World world, Dice dice) {
        try (Site copy = copy(world, world.site.database.snapshot())) {
            runBeside(
                    world,
                    copy,
                    dice.chance("makes-key", 50) ? "key generate --type aes:256 --label other-trial" : "doctor");
        }
    }

    /**
     * Production loses a task. An insider then starts a snapshot from before the token, which needs nobody's votes to set that
     * history aside. A new token in another slot makes the copy's own history one that production can take without votes.
     */
    private static void decideInEarlyCopy(World world, Dice dice) {
        Impossible.unless(world.replaced.isEmpty(), "the early snapshot belongs to a replaced store");
        goBack(world, dice, Disasters::revert);
        try (Site copy = copy(world, world.beforeToken)) {
            setAllAside(world, copy);
            runBeside(world, copy, "token init --label first").required();
            runBeside(world, copy, "token init --label decoy").required();
            runBeside(world, copy, "token delete --token first --yes").required();
            for (int prunes = dice.chance("prunes", 20) ? 2 : 0; prunes > 0; prunes--) {
                runBeside(world, copy, "audit prune " + world.newPath("archive"));
                world.time.pass(Duration.ofHours(25));
                runBeside(world, copy, "key generate --type aes:256 --label other-" + prunes);
            }
        }
        if (dice.chance("decides", 70)) {
            resume(world, dice);
        }
    }

    /** A snapshot from before the token runs without the place, and prunes beyond production's end. It then has nothing to decide. */
    private static void pruneInEarlyCopy(World world, Dice dice) {
        Impossible.unless(world.replaced.isEmpty(), "the early snapshot belongs to a replaced store");
        long records = world.node.runtime().store().read(tx -> tx.lastAudit().orElse(0));
        try (Site copy = copy(world, world.beforeToken)) {
            String place = copy.settings.get("backup.to");
            copy.settings.keySet().removeAll(List.of("backup.to", "audit.anchors"));
            runBeside(world, copy, "token init --label decoy").required();
            for (long keys = 0;
                    copy.first().runtime().store().read(tx -> tx.lastAudit().orElse(0)) <= records + 10;
                    keys++) {
                copy.first()
                        .command(Account.ROOT, "key generate --type aes:256 --label other-" + keys)
                        .required();
            }
            runBeside(world, copy, "audit prune " + world.newPath("archive")).required();
            copy.stop();
            copy.settings.put("backup.to", place);
            runBeside(world, copy, "key generate --type aes:256 --label other-trial");
        }
        if (dice.chance("decides", 70)) {
            resume(world, dice);
        }
    }

    static void setAllAside(World world, Site copy) {
        copy.start().required();
        int histories = 0;
        Outcome outcome;
        do {
            outcome = copy.first().command(Account.ROOT, "store resume --set-aside");
        } while (outcome.text().contains("one more history") && ++histories <= world.played.size());
    }

    /** Production makes a key, a running copy decides on that, and production decides on the copy. All that happens twice. */
    private static void resumeEachOther(World world, Dice dice) {
        try (Site copy = copy(world, world.site.database.snapshot())) {
            copy.start().required();
            for (String round : List.of("first", "second")) {
                world.honest.once(
                        Account.APPLICATION,
                        "key generate --type hmac:256 --label other-" + round + world.played.size());
                world.awaitSenders();
                runBeside(world, copy, "store resume --" + dice.word(round, "yes", "partly", "set-aside"));
                resume(world, dice.with(Map.of("sets-aside", dice.word(round + "-dropped", "yes", "no"))));
            }
        }
    }

    static Site copy(World world, List<Database.Row> snapshot) {
        Site copy = new Site(world, world.setup.isPostgres, 1);
        Folders.copy(world.site.seals(), copy.seals());
        copy.database.create();
        copy.database.rewind(snapshot);
        return copy;
    }

    /** The machine that a restore has replaced runs again for a while, and an application makes its key there. */
    private static void runOldMachine(World world, Dice dice) {
        Site old = world.replaced.get(world.replaced.size() - 1);
        try {
            // Its start alone sends the changes that it had not sent before it was replaced.
            world.hasHadOtherChanges = true;
            old.start().required();
            Inventory before = Inventory.read(old.first(), Inventory.EMPTY);
            String name = dice.pick(
                    "key",
                    Setup.NAMES.stream()
                            .filter(each -> before.named(each).isEmpty())
                            .toList());
            if (runBeside(world, old, world.workload.generation(name)).isDone()
                    && world.setup.hasPlace
                    && !world.hasLostEvidence) {
                Inventory.read(old.first(), before).notIn(before).forEach(world.keys::madeElsewhere);
            }
        } finally {
            old.kill();
        }
    }

    static Outcome runBeside(World world, Site other, String line) {
        world.hasHadOtherChanges |= !line.equals("doctor");
        other.start().required();
        Outcome outcome = other.first().command(Account.ROOT, line);
        world.say("the other machine runs `" + line + "`: " + outcome.kind());
        world.time.pass(Duration.ofMinutes(2));
        other.first().step();
        world.awaitSenders();
        return outcome;
    }

    /** The disk is lost at rest, in the middle of a task, or just as that is answered. If no backup opens, it is repaired. */
    private static void loseDisk(World world, Dice dice) {
        Impossible.unless(
                !world.setup.isPostgres || world.time.error().isZero(), "PostgreSQL refuses a node with a wrong clock");
        world.progress.disturb(ProgressCheck.Harm.NONE);
        if (dice.chance("busy", 60)) {
            interruptTask(world, dice);
        }
        boolean isFromPlace = world.setup.hasPlace && dice.chance("from-place", 85);
        Outcome restored = restore(world, isFromPlace);
        world.site.start();
        restored.required();
        world.workload.goOn(dice);
    }

    private static void interruptTask(World world, Dice dice) {
        WriteFaults faults = world.node.faults();
        if (!dice.chance("answered", 60)) {
            faults.arm(WriteFaults.Kind.CRASH_BEFORE, dice.below("writes", 8));
        }
        Outcome task = Moves.nested(world, dice);
        faults.disarm();
        world.say("the task ends with " + task.kind() + ", and the disk is lost");
        Impossible.unless(task.isDone() || !world.node.isRunning(), "the task was refused");
        if (!world.node.isRunning()) {
            world.keys.releaseChanged();
        }
        world.site.kill();
    }

    /** Follows the runbook for a store that has other histories. */
    static Outcome resume(World world, Dice dice) {
        Outcome outcome;
        int histories = 0;
        do {
            outcome = world.honest.run(dice.chance("sets-aside", 20) ? "store resume --set-aside" : "store resume");
            if (outcome.text().contains("or take that history")) {
                outcome = world.honest.run("store resume");
            }
            for (String advised : Commands.advisedIn(outcome.text())) {
                if (advised.startsWith("store resume --")) {
                    outcome = world.honest.run(advised);
                }
            }
        } while (outcome.text().contains("one more history") && ++histories < world.played.size());
        world.cannotResume = outcome.isWaiting() || outcome.text().contains("not enough");
        world.insiders.tryRevoked();
        return outcome;
    }

    /** Follows the runbooks for a store that does not work: restore the place, restore a backup, or salvage. */
    static Outcome replaceStore(World world, Dice dice) {
        List<Supplier<Outcome>> ways =
                new ArrayList<>(List.of(() -> restore(world, true), () -> restore(world, false)));
        ways.add(
                world.progress.harm() == ProgressCheck.Harm.CHANGED_ROWS && dice.chance("salvages", 50)
                        ? 0
                        : ways.size(),
                () -> salvage(world));
        Outcome outcome = Move.attempt(ways.get(0));
        for (int i = 1; i < ways.size() && !outcome.isDone(); i++) {
            outcome = Move.attempt(ways.get(i));
        }
        return outcome;
    }

    private static Outcome restore(World world, boolean isFromPlace) {
        Site next = world.keys.newMachine(world.setup.isPostgres, world.setup.nodes);
        Outcome outcome =
                Move.attempt(() -> isFromPlace ? world.keys.restorePlace(next) : world.keys.restoreFile(next));
        if (world.place.hasBadFile("")
                && Restores.contents(world, next, outcome).equals(Optional.of(Inventory.EMPTY))) {
            outcome = new Outcome(Outcome.Kind.FAULT, "the last good state is older than the token");
        }
        if (outcome.isDone()) {
            // The restore has said that it undoes what came later.
            world.quorum.forget();
            world.workload.noteEarlierState();
            world.moveTo(next);
            world.progress.noteRestoredDamage();
        } else {
            next.close();
        }
        return outcome;
    }

    private static Outcome salvage(World world) {
        Site next = new Site(world, world.setup.isPostgres, world.setup.nodes);
        Folders.copy(world.site.seals(), next.seals());
        world.site.stop();
        Outcome outcome = world.node.commandAlone("store salvage " + next.database.url);
        world.say("root salvages the store: " + outcome.text());
        if (outcome.isDone()
                && Restores.contents(world, next, outcome, "salvage")
                        .filter(token -> !token.equals(Inventory.EMPTY))
                        .isEmpty()) {
            outcome = new Outcome(Outcome.Kind.FAULT, "the salvaged store has no token that works");
        }
        if (outcome.isDone()) {
            boolean keepsDamage = world.progress.harm() == ProgressCheck.Harm.CHANGED_ROWS;
            // A salvage copies the store as it is, so changes that only the place has still need a decision.
            world.hasHadOtherChanges |= world.progress.hasGoneBack();
            if (outcome.text().contains("their names are NOT reserved")) {
                // No salvage can tell the names of keys whose rows and listing are both gone (docs/threat-model.md).
                world.quorum.forget();
            } else {
                world.quorum.forgetAllButNames();
            }
            world.moveTo(next);
            world.progress.disturb(keepsDamage ? ProgressCheck.Harm.CHANGED_ROWS : ProgressCheck.Harm.NONE);
        } else {
            next.close();
            world.site.start();
        }
        return outcome;
    }

    private static void unmount(World world, Volume volume, boolean leavesFolder) {
        loseEvidence(world);
        volume.unmount(leavesFolder);
    }

    private static BackupDisk place(World world) {
        loseEvidence(world);
        return world.place;
    }

    private static void loseEvidence(World world) {
        world.hasLostEvidence = true;
        forgetUnlessShown(world);
    }

    private static void damagePlace(World world, Dice dice) {
        String file = PlaceDamage.anyFile(world, dice);
        PlaceDamage.apply(world, place(world).volume.disk(), file, dice);
        world.place.markDamaged(file);
    }

    /** Production loses two keys and decides on that history. Damage to one of its files must not ask for the decision again. */
    private static void damageSettledChain(World world, Dice dice) {
        Impossible.unless(!world.hasLostEvidence, "the place may lack records");
        List<Database.Row> earlier = world.site.database.snapshot();
        for (String label : List.of("other-first", "other-second")) {
            world.honest
                    .once(Account.APPLICATION, "key generate --type aes:256 --label " + label + world.played.size())
                    .required();
            world.awaitSenders();
        }
        for (int logins = dice.chance("longer", 50) ? 30 : 0; logins > 0; logins--) {
            world.node.command(Account.ROOT, "key list");
        }
        world.pass(Duration.ofMinutes(2));
        List<String> chains = world.place.chainsOf(world.site);
        Impossible.unless(!chains.isEmpty(), "the place has no chain of production");
        goBackTo(world, earlier, ProgressCheck.Harm.LOST_CHANGES, Disasters::revert);
        world.workload.goOn(dice.part("undecided"));
        world.pass(Duration.ofMinutes(2));
        Outcome resumed = resume(world, dice).required();
        world.awaitSenders();
        boolean isOrdinary = resumed.text().contains("Took the changes")
                && verifyPlace(world).isDone();
        String file = PlaceDamage.fileOf(world, chains.get(chains.size() - 1), dice);
        PlaceDamage.apply(world, place(world).volume.disk(), file, dice);
        world.place.markDamaged(file);
        // A process remembers the files that it has read.
        restart(world).required();
        Outcome shown = world.node.command(Account.ROOT, "store resume --dry-run");
        if (shown.text().contains("in the chain " + BackupDisk.chainOf(file))) {
            world.fail(Check.PROGRESS, "a damaged file reopens a settled history", shown.text());
        }
        if (isOrdinary && !verifyPlace(world).isDone()) {
            world.fail(
                    Check.PROGRESS,
                    "a damaged file of a taken history stops a restore",
                    verifyPlace(world).text());
        }
    }

    private static Outcome verifyPlace(World world) {
        return world.node.command(Account.ROOT, "backup verify " + world.place.volume.disk());
    }

    private static void damageAnchor(World world, Dice dice) {
        Impossible.unless(Files.exists(world.anchorFile()), "the anchor is away");
        loseEvidence(world);
        Folders.write(world.anchorFile(), Corruption.ofText(Folders.read(world.anchorFile()), dice));
    }
}
