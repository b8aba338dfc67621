// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Map;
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
        Outcome changed = change(world, dice);
        if (!isBeforeChange) {
            putBack(world, older);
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

    private static Outcome change(World world, Dice dice) {
        return switch (dice.word("change", "pin", "without-setting", "any")) {
            case "pin" -> Moves.named("C_SetPIN").play(world, dice);
            case "without-setting" -> runWithoutSetting(world, "key suspend " + world.setup.name(dice));
            default -> Moves.nested(world, dice);
        };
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
