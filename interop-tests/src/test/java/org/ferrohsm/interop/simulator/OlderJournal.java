// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.store.entry.EntryKind;

/**
 * The database's administrator puts back an older journal of the continuous backups, just before or after a change. The
 * journal is only advice, so the world stays calm: the backups must get the change, and a command must warn until they have.
 */
final class OlderJournal {
    private OlderJournal() {}

    static Outcome play(World world, Dice dice) {
        Impossible.unless(
                world.setup.hasPlace && world.progress.isCalm() && !world.place.hasBadFile(""),
                "the place or the store is not in order");
        world.keys.visitSafe();
        world.awaitSenders();
        List<Database.Row> older = journal(world);
        boolean isBeforeChange = dice.chance("before-change", 50);
        if (isBeforeChange) {
            // The next change notes then get numbers that the place already has.
            for (long keys = dice.number("keys", 1, 2, 3); keys > 0; keys--) {
                String label = "other-" + world.played.size() + "-" + keys;
                world.honest.once(Account.APPLICATION, "key generate --type aes:256 --label " + label);
            }
            world.awaitSenders();
            putBack(world, older);
        }
        String kind = dice.word("change", "pin", "without-setting", "denial", "any");
        Outcome changed = change(world, dice, kind);
        if (!isBeforeChange) {
            putBack(world, older);
        }
        if (kind.equals("denial") && changed.isDone()) {
            requireSavedOrWarned(world);
        }
        // A call that has no text cannot warn, so the nodes get a second to send its change.
        if (changed.text().isEmpty()) {
            world.pass(Duration.ofSeconds(1));
        }
        world.keys.rehearse(dice.with(Map.of("source", "place")));
        return world.keys.rehearseAtRest();
    }

    private static List<Database.Row> journal(World world) {
        return world.site.database.rows("entry").stream()
                .filter(row -> row.get("name").equals(EntryKind.CHANGE_JOURNAL.entryName()))
                .toList();
    }

    private static void putBack(World world, List<Database.Row> older) {
        world.say("the database's administrator puts an older journal back");
        world.site.database.change(journal(world), older);
    }

    private static Outcome change(World world, Dice dice, String kind) {
        return switch (kind) {
            case "pin" -> Moves.named("C_SetPIN").play(world, dice);
            case "without-setting" -> runWithoutSetting(world, "key suspend " + world.setup.name(dice));
            case "denial" -> Move.attempt(() -> deny(world));
            default -> Moves.nested(world, dice);
        };
    }

    /** Opens a request, lets the place get it, and has an approver deny it. */
    private static Outcome deny(World world) {
        Outcome asked = world.honest.once(
                Account.ROOT, "user add dev --request " + world.newFile("request", Prepared.file("dev.request")));
        Ballots.Ballot ballot = world.ballots.namedIn(asked).orElseThrow(() -> new Impossible("there is no request"));
        world.awaitSenders();
        return Prepared.VOTERS.stream()
                .filter(voter -> world.ballots.isAsked(ballot, voter))
                .findFirst()
                .map(voter -> world.ballots.vote(ballot, voter, Verdict.DENY))
                .orElseThrow(() -> new Impossible("nobody is asked"));
    }

    /** Makes the call with which `approval deny` ends. A restore cannot show a lost denial, because it ends all requests. */
    private static void requireSavedOrWarned(World world) {
        ContinuousBackups backups = world.node.runtime().continuousBackups();
        long position = backups.position();
        if (world.node.user(Account.ROOT).direct().store().saveChanges().isEmpty() && !backups.isSaved(position)) {
            world.fail(Check.TRUTH, "nothing warns of a denial that is in no backup", "");
        }
    }

    /** Runs a command in a process of its own that lacks {@code backup.to}, so that only the nodes can send its change. */
    private static Outcome runWithoutSetting(World world, String line) {
        Map<String, String> settings = Map.copyOf(world.site.settings);
        world.site.settings.keySet().removeIf(key -> key.startsWith("backup."));
        try {
            Outcome outcome = world.act(() -> new Daemon(world, world.site, "without-setting").commandAlone(line));
            world.say("a process without backup.to runs `" + line + "`: " + outcome);
            return outcome;
        } finally {
            world.site.settings.putAll(settings);
        }
    }
}
