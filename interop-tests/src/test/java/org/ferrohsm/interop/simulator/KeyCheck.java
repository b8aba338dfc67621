// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.Lineage;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.crypto.object.KeyState;

/**
 * Check 3: no key is lost. A new machine with the safe and a backup gets every acknowledged key and restriction, or says what it lacks. One
 * name never means two keys.
 */
final class KeyCheck {
    /** A key as a call has left it, when it was made, and since when a backup must have its stop, which can be never. */
    private record Acknowledged(Key key, Instant since, Instant stoppedSince) {}

    /** A file of {@code backup create}, and what the token had then. That is exact only if all was calm. */
    record Backup(Path file, Inventory token, boolean isExact) {}

    /** What a restore says when it knows that it lacks something. */
    private static final Pattern ADMISSION =
            Pattern.compile("WARNING|Left out|which was not used|two histories|earlier seal");

    final List<Backup> backups = new ArrayList<>();
    private final World world;
    private final Map<UUID, Acknowledged> acknowledged = new LinkedHashMap<>();

    /** The acknowledged keys that only another history has. */
    private final Map<UUID, Key> elsewhere = new LinkedHashMap<>();

    /** The seals that were copied at each visit, from the latest. */
    private final Deque<Path> safe = new ArrayDeque<>();

    private final Restrictions restrictions = new Restrictions();

    private List<String> sealsInSafe = List.of();
    private Map<UUID, Database.Row> rowsAtLastStop = Map.of();

    KeyCheck(World world) {
        this.world = world;
    }

    Outcome visitSafe() {
        world.observe(Outcome.DONE);
        safe.push(world.newPath("safe"));
        Folders.copy(world.site.seals(), safe.element());
        sealsInSafe = world.token.seals();
        return Outcome.DONE;
    }

    /** If {@code doctor} asks for it, verifies the place on a machine that has only what is in the safe. */
    Outcome verifySafe() {
        if (world.truth.errors().stream().noneMatch(error -> error.contains("backup verify PLACE"))) {
            return Outcome.DONE;
        }
        visitSafe();
        world.awaitSenders();
        String newest = world.place.chainsOf(world.site).stream().reduce("", (older, newer) -> " --log " + newer);
        try (Site machine = newMachine(false, 1)) {
            Outcome outcome = machine.first().commandAlone("backup verify " + world.place.volume.disk() + newest);
            world.say("a new machine verifies the place: " + outcome);
            return outcome;
        }
    }

    /** A machine with an empty store, and the seals from the safe. */
    Site newMachine(boolean isPostgres, int nodes) {
        Site site = new Site(world, isPostgres, nodes);
        safe.descendingIterator().forEachRemaining(seals -> Folders.copy(seals, site.seals()));
        return site;
    }

    void compare(Inventory before, Inventory after, boolean isByCall, Outcome cause) {
        for (Key gone : before.notIn(after)) {
            if (acknowledged.remove(gone.id()) != null && !isByCall) {
                elsewhere.put(gone.id(), gone);
            }
        }
        elsewhere
                .values()
                .removeIf(lost -> after.keys().values().stream()
                        .anyMatch(key -> key.value().equals(lost.value())));
        // The command and the service warn of a stop that no place has. The core itself does not, so its word counts
        // only while all is calm.
        boolean isSaved = isByCall
                && cause.isDone()
                && (cause.text().isEmpty()
                        ? world.progress.isCalm()
                        : !cause.text().contains("saved yet"));
        restrictions.retainIn(after);
        if (isSaved && !cause.text().isEmpty()) {
            restrictions.add(before, after);
        }
        Instant now = world.time.trueTime();
        for (Key key : after.keys().values()) {
            Acknowledged known = acknowledged.get(key.id());
            if (!before.keys().containsKey(key.id()) && isByCall && cause.isDone()) {
                acknowledged.put(key.id(), new Acknowledged(key, now, now));
                requireOwnName(key, elsewhere.values());
            } else if (known != null && known.key.state() != key.state()) {
                Instant stoppedSince = known.key.state() != KeyState.ACTIVE && isByCall
                        ? known.stoppedSince
                        : isSaved ? now : Instant.MAX;
                acknowledged.put(key.id(), new Acknowledged(key, known.since, stoppedSince));
                rowsAtLastStop = objectRows();
            }
        }
    }

    /** A call after which the token could not be read may have destroyed a key, or lifted the stop of one whose row has changed. */
    void releaseChanged() {
        restrictions.forget();
        Map<UUID, Database.Row> rows = objectRows();
        acknowledged.keySet().retainAll(rows.keySet());
        acknowledged.replaceAll((id, known) -> Objects.equals(rows.get(id), rowsAtLastStop.get(id))
                ? known
                : new Acknowledged(known.key, known.since, Instant.MAX));
    }

    private Map<UUID, Database.Row> objectRows() {
        return world.site.database.rows("object").stream().collect(Collectors.toMap(row -> row.uuid("id"), row -> row));
    }

    /** Notes a key that a replaced machine has acknowledged. */
    void madeElsewhere(Key key) {
        requireOwnName(key, world.token.keys().values());
        elsewhere.put(key.id(), key);
    }

    private void requireOwnName(Key key, Collection<Key> others) {
        if (!key.name().isEmpty()
                && others.stream()
                        .anyMatch(other -> other.name().equals(key.name())
                                && other.version() == key.version()
                                && !other.value().equals(key.value()))) {
            world.fail(Check.KEYS, "one name means two keys", key.toString());
        }
    }

    /** The acknowledged keys that production lacks, although nobody has destroyed them. */
    Collection<Key> missing() {
        return elsewhere.values();
    }

    void forget() {
        elsewhere.clear();
    }

    /** Restores on a machine of its own, and throws that away. */
    Outcome rehearse(Dice dice) {
        String source = world.setup.hasPlace
                ? dice.word("source", "place", "place", "place", "until", "half-copy", "file")
                : "file";
        try (Site machine = newMachine(false, 1)) {
            return switch (source) {
                case "file" -> restoreFile(machine);
                case "until" -> restoreUntil(machine, dice);
                case "half-copy" -> restoreHalfCopy(machine, dice);
                default -> restorePlace(machine);
            };
        }
    }

    /** Restores while all works and the place has had its time. The new machine must then get exactly what production has. */
    Outcome rehearseAtRest() {
        Impossible.unless(
                world.setup.hasPlace && world.progress.isCalm() && !world.place.hasBadFile(""),
                "the place or the store is not in order");
        visitSafe();
        world.awaitSenders();
        try (Site machine = newMachine(false, 1)) {
            return restorePlace(
                    machine,
                    found -> Stream.concat(
                                    world.token.differences(found).stream(),
                                    Restores.differingEntries(world, machine).stream())
                            .toList());
        }
    }

    /** Damages a copy of a backup, or of the newest chain. A restore must notice, also if no key depends on the damage. */
    Outcome rehearseDamaged(Dice dice) {
        Path copy = world.newPath("damaged");
        String options = "";
        boolean mayBeHarmless;
        if (world.setup.hasPlace && dice.chance("of-place", 75)) {
            List<String> chains = world.place.chainsOf(world.site);
            Impossible.unless(!chains.isEmpty() && !world.place.hasBadFile(""), "the place has no whole chain");
            String newest = chains.get(chains.size() - 1);
            Folders.copy(world.place.volume.disk(), copy);
            String file = PlaceDamage.fileOf(world, newest, dice);
            PlaceDamage.apply(world, copy, file, dice);
            mayBeHarmless = differsOnlyInProof(world.place.path(file), copy.resolve(file));
            options = world.progress.isCalm()
                            && world.replaced.isEmpty()
                            && world.progress.harm() == ProgressCheck.Harm.NONE
                    ? ""
                    : " --log " + newest;
        } else {
            Path file = dice.pick("backup", backups, any -> "backup").file;
            mayBeHarmless = differsOnlyInProof(file, Folders.write(copy, Corruption.of(Folders.read(file), dice)));
        }
        Impossible.unless(!mayBeHarmless, "a restore does not read the damaged part");
        try (Site machine = newMachine(false, 1)) {
            machine.settings.clear();
            Outcome restored = Restores.restore(world, machine, copy + options);
            if (restored.isDone()
                    && !restored.text().matches("(?s).*(--last-good.*Left out|earlier seal|two histories).*")) {
                world.fail(Check.KEYS, "a restore does not notice a damaged file", restored.text());
            }
            return Outcome.DONE;
        }
    }

    /** A full backup ends with a signed checkpoint, whose signatures only `backup verify --checkpoint-keys` can check. */
    private static boolean differsOnlyInProof(Path whole, Path damaged) {
        int signatures = new String(Folders.read(whole), StandardCharsets.ISO_8859_1)
                .indexOf(new String("\n\n\u2014 ".getBytes(UTF_8), StandardCharsets.ISO_8859_1));
        return signatures > 0
                && Files.exists(damaged)
                && Arrays.mismatch(Folders.read(whole), Folders.read(damaged)) > signatures;
    }

    Outcome restorePlace(Site machine) {
        return restorePlace(machine, this::lackingNow);
    }

    /** The new machine gets the place's disk, also while production has not mounted it. */
    private Outcome restorePlace(Site machine, Function<Inventory, List<?>> lackingIn) {
        Impossible.unless(world.setup.hasPlace, "there is no place");
        Outcome restored =
                Restores.restore(world, machine, world.place.volume.disk().toString());
        Optional<Inventory> found = Restores.contents(world, machine, restored);
        List<?> lacking = found.map(lackingIn).orElseGet(() -> lacking(Inventory.EMPTY, world.time.trueTime()));
        String detail = lacking
                + (world.place.wasSetUpWhileAway() ? ", and the place was set up on its empty mount point: " : ": ")
                + restored.text();
        found.ifPresent(token -> requireOtherHistoryNamed(token, restored));
        List<String> chains = world.place.chainsOf(world.site);
        if (lacking.isEmpty() || (restored.isDone() && found.isEmpty())) {
            return restored;
        }
        // An anchor often knows later uses. That excuses no key that was acknowledged to a sound place.
        boolean isSound = !world.place.hasBadFile("") && world.progress.harm() == ProgressCheck.Harm.NONE;
        if (restored.isDone()
                && !ADMISSION
                        .matcher(isSound ? restored.text().replace("WARNING", "") : restored.text())
                        .find()) {
            world.fail(Check.KEYS, "a restore of the place lacks a key or a restriction, and does not say so", detail);
        } else if (!sealsInSafe.equals(world.token.seals())
                && restored.text().matches("(?s).*(earlier seal|is sealed).*")) {
            // The list of verified seals is among these rows, and nothing protects it (docs/threat-model.md).
            if (!world.played.contains("row.BACKUP")) {
                world.truth.requireError("the safe opens no backup of an acknowledged key", detail);
            }
        } else if (!restored.isDone() && restored.text().contains("damaged when it was backed up")) {
            world.truth.requireError("the place has a damaged copy of the store", detail);
        } else if (!restored.isDone()
                && !restored.text().contains("two histories")
                && !chains.isEmpty()
                && !world.place.hasBadFile(chains.get(chains.size() - 1))) {
            world.fail(Check.KEYS, "a place whose newest chain is whole cannot be restored", detail);
        }
        return restored;
    }

    /** Keys that production has lost are still in the place, unless their chain was deleted. A restore without them must say so. */
    private void requireOtherHistoryNamed(Inventory restored, Outcome answer) {
        List<Key> lacking = elsewhere.values().stream()
                .filter(key -> !restored.keys().containsKey(key.id()))
                .toList();
        if (!lacking.isEmpty()
                && !world.hasLostEvidence
                && !world.place.hasLostChain()
                && !answer.text().matches("(?s).*(two histories|several logs|WARNING).*")) {
            world.fail(
                    Check.KEYS,
                    "a restore says nothing of another history, which has acknowledged keys",
                    lacking + ": " + answer.text());
        }
    }

    Outcome restoreFile(Site machine) {
        Impossible.unless(!backups.isEmpty(), "there is no backup");
        Backup backup = backups.get(backups.size() - 1);
        Outcome restored = Restores.restore(world, machine, backup.file.toString());
        Optional<Inventory> found = Restores.contents(world, machine, restored);
        if (found.isPresent()
                ? !backup.token.notIn(found.get()).isEmpty()
                        || (backup.isExact
                                && !backup.token.differences(found.get()).isEmpty())
                : !restored.isDone() && backup.token.seals().equals(sealsInSafe)) {
            world.fail(
                    Check.KEYS,
                    "a backup does not give back its token",
                    found.map(backup.token::differences).orElse(List.of()) + ": " + restored.text());
        }
        List<Object> lacking = found.map(this::lackingNow).orElse(List.of());
        if (!lacking.isEmpty()
                && world.setup.hasPlace
                && !restored.text().contains(world.place.volume.folder.toString())) {
            world.fail(
                    Check.KEYS,
                    "a restore of a file says nothing of the place, which has later changes",
                    lacking.toString());
        }
        return restored;
    }

    /** Restores to a moment just after the making of a key. */
    private Outcome restoreUntil(Site machine, Dice dice) {
        Impossible.unless(
                world.place.works() && world.time.error().isZero() && world.replaced.isEmpty(),
                "the place or the clock is not in order");
        Instant limit = dice.pick("after", acknowledged.values(), each -> each.key.toString()).since;
        Outcome restored =
                Restores.restore(world, machine, world.place.volume.folder + " --until " + limit.plusMillis(500));
        Restores.contents(world, machine, restored)
                .filter(found -> !restored.text().matches("(?s).*(Left out|two histories|earlier seal).*"))
                .ifPresent(found -> {
                    List<Key> lacking = lacking(found, limit);
                    if (!lacking.isEmpty() && !restored.text().contains("clock")) {
                        world.fail(
                                Check.KEYS,
                                "a restore until a time lacks an earlier key, and does not say so",
                                lacking
                                        + (world.place.hasLostChain() ? ", and a chain was deleted: " : ": ")
                                        + restored.text());
                    }
                    lacking(found, world.time.trueTime()).stream()
                            .filter(key -> found.keys().containsKey(key.id())
                                    && !restored.text().contains(key.label())
                                    && !restored.text().matches("(?s).*that are not listed: [^\n]* is sealed.*"))
                            .forEach(key -> world.fail(
                                    Check.KEYS,
                                    "a restore until a time does not name a restriction that it undoes",
                                    key + ": " + restored.text()));
                });
        return restored;
    }

    /** Restores a copy of the place that has ended in the middle of a file, as an interrupted rsync leaves it. */
    private Outcome restoreHalfCopy(Site machine, Dice dice) {
        List<String> files = world.place.files();
        Impossible.unless(files.size() > 1, "the place has too few files");
        int cut = Math.max(1, files.size() - 1 - dice.below("files-missing", 6));
        Path copy = world.newPath("half-copy");
        Folders.write(copy.resolve(FolderPlace.MARKER), "");
        files.subList(0, cut).forEach(file -> Folders.write(copy.resolve(file), Folders.read(world.place.path(file))));
        files.subList(0, cut + 1).stream()
                .map(file -> BackupDisk.chainOf(file) + "/" + Lineage.FILE)
                .distinct()
                .filter(file -> Files.exists(world.place.path(file)))
                .forEach(file -> Folders.write(copy.resolve(file), Folders.read(world.place.path(file))));
        Path last = copy.resolve(files.get(cut));
        byte[] whole = Folders.read(world.place.path(files.get(cut)));
        Path partial = Folders.write(
                dice.chance("in-place", 40) ? last : last.resolveSibling("." + last.getFileName() + ".AbCdEf"),
                Arrays.copyOf(whole, whole.length / 2));
        world.say("the copy ends with half of " + copy.relativize(partial));
        machine.settings.remove("backup.to");
        Outcome restored = Restores.restore(world, machine, copy.toString());
        if (!ADMISSION.matcher(restored.text()).find()
                && Restores.contents(world, machine, restored)
                        .filter(found -> !lackingNow(found).isEmpty())
                        .isPresent()) {
            world.fail(
                    Check.KEYS,
                    partial.equals(last)
                            ? "a restore of the place lacks a key or a restriction, and does not say so"
                            : "a restore says nothing of a copy's unfinished file",
                    restored.text());
        }
        return restored;
    }

    /** The keys and restrictions that a restored token lacks. */
    private List<Object> lackingNow(Inventory found) {
        return Stream.<Object>concat(
                        lacking(found, world.time.trueTime()).stream(), restrictions.missingIn(found).stream())
                .toList();
    }

    /** The keys from before a time that a restored token lacks, or that it would use although they were stopped. */
    private List<Key> lacking(Inventory found, Instant limit) {
        return acknowledged.values().stream()
                .filter(known -> !known.since.isAfter(limit))
                .filter(known -> {
                    Key restored = found.keys().get(known.key.id());
                    return restored == null
                            || !restored.value().equals(known.key.value())
                            || (known.key.state() != KeyState.ACTIVE
                                    && restored.state() == KeyState.ACTIVE
                                    && !known.stoppedSince.isAfter(limit));
                })
                .map(Acknowledged::key)
                .toList();
    }
}
