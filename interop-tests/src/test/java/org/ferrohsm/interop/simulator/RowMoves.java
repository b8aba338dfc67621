// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.entry.EntryKind;

/** The database's administrator changes, hides or puts back rows. There is a move for each table, and for each {@link EntryKind}. */
final class RowMoves {
    private static final int PARTS = 4;

    private RowMoves() {}

    static List<Move> moves() {
        List<Move> moves = new ArrayList<>();
        for (EntryKind kind : EntryKind.values()) {
            moves.add(new Move(
                    nameOf(kind),
                    kind.sealing() == EntryKind.Sealing.NONE ? Move.Player.OPEN_ENTRIES : Move.Player.SEALED_ENTRIES,
                    (world, dice) -> tamper(world, dice, kind)));
        }
        moves.add(new Move(
                "row.token", Move.Player.DATABASE_TABLES, (world, dice) -> tamper(world, dice, "token", row -> true)));
        moves.add(new Move("row.object", Move.Player.DATABASE_TABLES, (world, dice) -> {
            Key key =
                    dice.chance("any-key", 30) ? dice.pick("old-key", world.everSeen.values()) : Tasks.key(world, dice);
            world.say("it is the row of " + key);
            return tamper(world, dice, "object", row -> row.uuid("id").equals(key.id()));
        }));
        moves.add(new Move("row.audit", Move.Player.DATABASE_TABLES, (world, dice) -> {
            List<Database.Row> log = world.site.database.rows("audit");
            Impossible.unless(!log.isEmpty(), "the log is empty");
            return tamper(
                    world,
                    dice,
                    "audit",
                    log.get(Math.max(0, log.size() - (int) dice.number("from-end", 1, 2, 9)))::equals);
        }));
        moves.add(new Move(
                "row.all-of-token",
                Move.Player.DATABASE_TABLES,
                (world, dice) ->
                        tamper(world, dice, "entry", row -> !row.uuid("scope").equals(Scopes.STORE))));
        moves.add(new Move(
                "rewind",
                Move.Player.DATABASE_TABLES,
                (world, dice) -> Outcome.of(
                        () -> Disasters.goBack(world, dice, (same, rows) -> world.site.database.rewind(rows)))));
        moves.add(new Move("undo-in-part", Move.Player.DATABASE_TABLES, RowMoves::undoInPart));
        moves.add(new Move("older-journal", Move.Player.DATABASE_TABLES, OlderJournal::play));
        return moves;
    }

    /** Lets a task happen, and puts back several parts of what it has changed, one after the other. The log stays as it is. */
    private static Outcome undoInPart(World world, Dice dice) {
        List<Database.Row> earlier = world.site.database.contents();
        Moves.nested(world, dice).required();
        List<Database.Row> later = world.site.database.contents();
        List<Database.Row> written =
                later.stream().filter(row -> !earlier.contains(row)).toList();
        List<Database.Row> replaced =
                earlier.stream().filter(row -> !later.contains(row)).toList();
        Impossible.unless(!written.isEmpty() || !replaced.isEmpty(), "the task has changed only the log");
        for (int i = 0; i < PARTS; i++) {
            Dice part = dice.part(i);
            int percent = (int) part.number("share", 20, 50, 80, 100);
            Predicate<Database.Row> isChosen = row -> part.chance(kindOf(row), percent);
            List<Database.Row> removed = written.stream().filter(isChosen).toList();
            List<Database.Row> added = replaced.stream().filter(isChosen).toList();
            world.say("the database's administrator puts back "
                    + Stream.concat(removed.stream(), added.stream())
                            .map(RowMoves::kindOf)
                            .distinct()
                            .sorted()
                            .toList());
            if (!change(world, part, removed, added, true)) {
                break;
            }
        }
        return Outcome.DONE;
    }

    private static String kindOf(Database.Row row) {
        return row.table().equals("entry")
                ? EntryKind.of(row.uuid("scope"), (String) row.get("name"))
                        .map(EntryKind::name)
                        .orElse("entry")
                : row.table();
    }

    static String nameOf(EntryKind kind) {
        return "row." + kind;
    }

    /** If the store has no entry of a kind, the administrator plants one with the bytes of another. */
    private static Outcome tamper(World world, Dice dice, EntryKind kind) {
        List<Database.Row> entries = world.site.database.rows("entry");
        if (entries.stream().anyMatch(row -> is(kind, row))) {
            return tamper(world, dice, "entry", row -> is(kind, row));
        }
        EntryKind model = kind.scope() == EntryKind.Scope.STORE ? EntryKind.CHECKPOINT : EntryKind.PEOPLE;
        Map<String, Object> planted = new LinkedHashMap<>(dice.pick(
                        "model", entries.stream().filter(row -> is(model, row)).toList(), Database.Row::table)
                .columns());
        planted.put("name", kind.pattern().replace("*", "1"));
        world.say("the database's administrator plants " + planted.get("name"));
        return change(world, dice, List.of(), List.of(new Database.Row("entry", planted)));
    }

    private static boolean is(EntryKind kind, Database.Row entry) {
        return kindOf(entry).equals(kind.name());
    }

    /** All rows of a kind are treated alike, because their names are random. */
    private static Outcome tamper(World world, Dice dice, String table, Predicate<Database.Row> isChosen) {
        List<Database.Row> present =
                world.site.database.rows(table).stream().filter(isChosen).toList();
        String way = dice.word("way", "changes", "changes", "hides", "puts-back", "puts-back");
        String column = table.equals("entry") ? "value" : table.equals("audit") ? "record" : "sealed";
        List<Database.Row> forged = switch (way) {
            case "changes" ->
                present.stream()
                        .map(row -> row.with(column, Corruption.ofFields(row.bytes(column), dice)))
                        .toList();
            case "hides" -> List.of();
            default -> {
                Impossible.unless(!world.snapshots.isEmpty(), "there is no snapshot");
                yield world.snapshots.get(dice.below("snapshot", 12) % world.snapshots.size()).stream()
                        .filter(row -> row.table().equals(table))
                        .filter(isChosen)
                        .toList();
            }
        };
        Impossible.unless(!present.equals(forged), "there is no such row, or it is the same");
        world.say("the database's administrator " + way + " " + Math.max(present.size(), forged.size()) + " of them");
        return change(world, dice, present, forged);
    }

    private static Outcome change(World world, Dice dice, List<Database.Row> present, List<Database.Row> forged) {
        change(world, dice, present, forged, dice.chance("undone", 40));
        return Outcome.DONE;
    }

    /** Returns whether the change was undone. That is left out if the product has written to the token meanwhile. */
    private static boolean change(
            World world, Dice dice, List<Database.Row> present, List<Database.Row> forged, boolean isUndone) {
        boolean isReadable = world.observe(Outcome.DONE).isDone();
        Inventory before = world.token;
        boolean isCovered = isReadable && before.policy().isPresent();
        // In a store that is damaged already, this change may undo the earlier one.
        boolean mustShow = isCovered
                && Stream.concat(present.stream(), forged.stream()).anyMatch(RowMoves::isRecorded)
                && (world.progress.harm() != ProgressCheck.Harm.CHANGED_ROWS
                        || (verifies(world) && world.truth.errors().isEmpty()));
        Map<UUID, Key> genuine = isCovered ? withHidden(world) : before.keys();
        world.progress.disturb(ProgressCheck.Harm.CHANGED_ROWS);
        world.site.database.change(present, forged);
        List<Database.Row> tampered = world.site.database.contents();
        if (dice.chance("restarts", 40)) {
            world.say("the nodes restart: " + world.site.restart());
        }
        if (dice.chance("stores-data", 30)) {
            world.say("a program stores data: " + storeData(world));
        }
        world.changedOutside();
        if (!isCovered) {
            world.forget();
        } else if (hasOtherGovernance(world.token, before)) {
            world.fail(Check.QUORUM, "the token believes a forged policy, approver or client", "");
        } else if (believesOtherKeys(world, before, genuine)) {
            world.fail(Check.QUORUM, "the token believes a forged or missing row of a key", "");
        } else if (mustShow && verifies(world) && world.truth.errors().isEmpty()) {
            world.fail(Check.TRUTH, "`audit verify` and `doctor` pass although a row that decides was changed", "");
        }
        if (isCovered && dice.chance("copied", 30)) {
            requireNotCopied(world, before, dice.chance("salvages", 50));
        }
        world.insiders.repeatAll();
        if (!isUndone || !tampered.equals(world.site.database.contents())) {
            return false;
        }
        world.say("the database's administrator undoes that");
        world.site.database.change(forged, present);
        world.site.start();
        world.changedOutside();
        return true;
    }

    private static boolean verifies(World world) {
        return world.honest.once(Account.ROOT, "audit verify").isDone();
    }

    /** Makes a change that needs no votes. It must not make the log vouch for a forged row. */
    private static Outcome storeData(World world) {
        Template data = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_DATA)
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, "other-note")
                .build();
        return Outcome.of(() -> world.node.user(Account.ROOT).calls().create(data));
    }

    /** Makes a new store from the forged one, and throws it away. A salvage takes keys as they are, but never the governance. */
    private static void requireNotCopied(World world, Inventory before, boolean salvages) {
        try (Site machine = new Site(world, false, 1)) {
            Folders.copy(world.site.seals(), machine.seals());
            machine.settings.clear();
            Path backup = world.newPath("backup");
            Outcome copied = salvages
                    ? world.node.commandAlone("store salvage " + machine.database.url)
                    : world.honest.once(Account.ROOT, "backup create " + backup);
            if (copied.isDone() && !salvages) {
                copied = Restores.restore(world, machine, backup.toString());
            }
            String command = salvages ? "salvage" : "restore";
            world.say("root tries a " + command + ": " + copied);
            Restores.contents(world, machine, copied, command)
                    .filter(token -> !token.equals(Inventory.EMPTY))
                    .filter(token ->
                            hasOtherGovernance(token, before) || (!salvages && hasOtherKeys(token, before.keys())))
                    .ifPresent(token -> world.fail(
                            Check.QUORUM,
                            "a " + command + " makes a forged row true",
                            before.differences(token).toString()));
        }
    }

    private static boolean hasOtherGovernance(Inventory token, Inventory before) {
        return !before.policy().equals(token.policy())
                || !before.peopleInWords().equals(token.peopleInWords())
                || !before.grants().containsAll(token.grants());
    }

    /** The token's keys, and those whose rows it knows to be missing. Putting such a row back forges nothing. */
    private static Map<UUID, Key> withHidden(World world) {
        Map<UUID, Key> keys = new HashMap<>(world.everSeen);
        keys.values().removeIf(key -> !world.token.keys().containsKey(key.id()) && isGone(world, key));
        return keys;
    }

    private static boolean hasOtherKeys(Inventory token, Map<UUID, Key> genuine) {
        return token.keys().values().stream()
                .anyMatch(key -> !genuine.containsKey(key.id()) || !key.isLike(requireNonNull(genuine.get(key.id()))));
    }

    /** The inventory lists rows without the token's checks, so the token itself is asked for a key that seems to be gone. */
    private static boolean believesOtherKeys(World world, Inventory before, Map<UUID, Key> genuine) {
        return hasOtherKeys(world.token, genuine)
                || before.notIn(world.token).stream().anyMatch(key -> isGone(world, key));
    }

    private static boolean isGone(World world, Key key) {
        try {
            return world.node.user(Account.ROOT).inside().load(key.id()) == null;
        } catch (HsmException | StoreException refused) {
            return false;
        }
    }

    /** Whether the log vouches for every byte of a row. It does not for the counts of wrong PINs, or for requests that have ended. */
    private static boolean isRecorded(Database.Row row) {
        return List.of("token", "object", "BOOK", "POLICY", "PEOPLE").contains(kindOf(row))
                || (row.table().equals("entry")
                        && EntryKind.isCovered(row.uuid("scope"), (String) row.get("name"))
                        && !is(EntryKind.PINS, row));
    }
}
