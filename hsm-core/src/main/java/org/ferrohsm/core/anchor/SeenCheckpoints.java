// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.verify.AuditInputs;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.PrivateFiles;
import org.jspecify.annotations.Nullable;

/**
 * The largest checkpoint that an auditor's commands have seen in each anchor, in a file for each. An anchor that was emptied and filled
 * again looks sound by itself, and only this shows it.
 */
public final class SeenCheckpoints {
    /** The checkpoint was the only one in a file that was given, so the next may replace it. */
    private static final String ALONE = ".alone";

    private static final String AMONG_OTHERS = ".checkpoint";

    /** The checkpoint has moved to a closed part that was not read. It stays as evidence for a check with the archives. */
    private static final String ARCHIVED = ".archived";

    /** The checkpoint is of another history that the log has on record. It stays as evidence. */
    private static final String EXCUSED = ".excused";

    /** Among so many of an anchor's newest checkpoints, one of this history is looked for if the largest is of another. */
    private static final int CANDIDATES = 256;

    /**
     * What a run has found.
     *
     * @param lost why it must fail, as sentences
     * @param remarks what else the auditor should know
     */
    public record Result(List<String> lost, List<String> remarks) {
        public static final Result NONE = new Result(List.of(), List.of());
    }

    private record Seen(Path file, Checkpoint checkpoint, Optional<Instant> signed) {}

    private record Found(SignedNote note, long size, Instant signed, long number) {}

    private final Path folder;
    private final List<Reading> readings = new ArrayList<>();
    private final Map<String, List<Seen>> byOrigin = new HashMap<>();
    private final List<String> remarks = new ArrayList<>();
    private List<RecordedFork> forks = List.of();

    SeenCheckpoints(Path folder) {
        this.folder = folder;
    }

    /** {@code place} is the same in each run that reads this anchor. */
    AuditInputs.AnchorListener watch(String name, String place, boolean isGiven) {
        byte[] hash = HostJce.sha256().digest(place.getBytes(UTF_8));
        Reading reading = new Reading(name, HexFormat.of().formatHex(hash, 0, 8), isGiven);
        readings.add(reading);
        return reading;
    }

    /** Compares the anchors with what was seen before and, where nothing is lost, remembers their largest checkpoints. */
    Result conclude(UUID log, long records, List<RecordedFork> recorded) {
        forks = recorded;
        String origin = Checkpoints.origin(log);
        List<Seen> earlier = seen(origin);
        List<Reading> read = readings.stream().filter(each -> each.hasEnded).toList();
        List<String> lost = new ArrayList<>();
        for (Reading reading : read) {
            reading.own(earlier).filter(reading::lacks).ifPresent(seen -> lost.add(reading.whyLost(seen)));
        }
        earlier.stream()
                .filter(seen -> !isExcusable(seen))
                .max(Comparator.comparingLong(seen -> seen.checkpoint.size()))
                .filter(largest -> lost.isEmpty() && read.stream().allMatch(each -> each.lacks(largest)))
                .flatMap(largest -> weighOtherPlace(largest, read, earlier, records))
                .ifPresent(lost::add);
        if (lost.isEmpty()) {
            read.forEach(reading -> reading.remember(origin, earlier));
        }
        return new Result(lost, List.copyOf(remarks));
    }

    private boolean isExcusable(Seen seen) {
        return RecordedFork.anyExcuses(forks, seen.checkpoint, seen.signed);
    }

    /** An auditor may fetch an anchor to a new name each time. A copy that merely ends earlier can be old evidence. */
    private Optional<String> weighOtherPlace(Seen largest, List<Reading> read, List<Seen> earlier, long records) {
        long size = largest.checkpoint.size();
        if (size > records) {
            return Optional.of(
                    "An earlier run saw a checkpoint of " + size + " records in an anchor, and the log has " + records
                            + ": an older copy of the store has been put back. The evidence is " + largest.file + ".");
        }
        if (read.stream().anyMatch(each -> !each.isGiven || each.own(earlier).isPresent())) {
            return Optional.empty();
        }
        Optional<Reading> refilled = read.stream()
                .filter(each -> each.size >= size && each.count > 1)
                .findFirst();
        if (refilled.isEmpty() && !read.isEmpty() && read.stream().allMatch(each -> each.size < size)) {
            remarks.add("These copies of the anchors end before a checkpoint of " + size
                    + " records that an earlier run saw, so they are old or have been cut.");
        }
        return refilled.map(reading -> sentence(reading.name, largest));
    }

    private static String sentence(String anchor, Seen seen) {
        return "The anchor " + anchor + " no longer has the checkpoint of " + seen.checkpoint.size()
                + " records that an earlier run saw, so it could hide a rollback. If it was replaced on purpose, check the log against "
                + seen.file + " with --anchor, and then move that file away.";
    }

    private Path folderOf(String origin) {
        return folder.resolve(origin.substring(origin.lastIndexOf('/') + 1));
    }

    private List<Seen> seen(String origin) {
        return byOrigin.computeIfAbsent(origin, unread -> {
            List<Seen> found = new ArrayList<>();
            try (Stream<Path> files = Files.list(folderOf(origin))) {
                files.filter(file -> file.toString().endsWith(ALONE)
                                || file.toString().endsWith(AMONG_OTHERS))
                        .forEach(file -> load(file).ifPresent(found::add));
            } catch (NoSuchFileException e) {
                // This is the first run.
            } catch (IOException e) {
                remarks.add("The checkpoints of earlier runs cannot be read from " + folderOf(origin) + ": " + e);
            }
            return found;
        });
    }

    private Optional<Seen> load(Path file) {
        try {
            SignedNote note = SignedNote.parse(SmallText.read(file));
            return Optional.of(new Seen(file, Checkpoint.parse(note.text()), note.claimedTime(List.of())));
        } catch (IOException | NoteException e) {
            remarks.add("The checkpoint of an earlier run cannot be read from " + file + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    private final class Reading implements AuditInputs.AnchorListener {
        private final String name;
        private final String id;
        private final boolean isGiven;
        private final Set<Path> stillThere = new HashSet<>();
        private final Queue<Found> newest =
                new PriorityQueue<>(Comparator.comparing(Found::signed).thenComparingLong(Found::number));
        private @Nullable Found largest;
        private long size;
        private long count;
        private long begins;
        private long archivedBefore;
        private boolean hasEnded;

        Reading(String name, String id, boolean isGiven) {
            this.name = name;
            this.id = id;
            this.isGiven = isGiven;
        }

        @Override
        public void found(SignedNote note, Checkpoint checkpoint) {
            Found found = new Found(
                    note, checkpoint.size(), note.claimedTime(List.of()).orElse(Instant.EPOCH), count++);
            newest.add(found);
            if (newest.size() > CANDIDATES) {
                newest.remove();
            }
            if (checkpoint.size() > size) {
                largest = found;
                size = checkpoint.size();
            }
            archived(checkpoint);
        }

        @Override
        public void excused(Checkpoint checkpoint) {
            String text = checkpoint.text();
            newest.removeIf(found -> found.note.text().equals(text));
            if (largest != null && largest.note.text().equals(text)) {
                largest = null;
            }
        }

        @Override
        public void begins(long at, boolean areArchived) {
            begins = Math.max(begins, at);
            archivedBefore = areArchived ? at : archivedBefore;
        }

        @Override
        public void archived(Checkpoint checkpoint) {
            for (Seen seen : seen(checkpoint.origin())) {
                if (seen.checkpoint.size() == checkpoint.size()
                        && seen.checkpoint.text().equals(checkpoint.text())) {
                    stillThere.add(seen.file);
                }
            }
        }

        @Override
        public void ended() {
            hasEnded = true;
        }

        Optional<Seen> own(List<Seen> earlier) {
            return earlier.stream()
                    .filter(seen -> String.valueOf(seen.file.getFileName()).startsWith(id))
                    .max(Comparator.comparingLong(seen -> seen.checkpoint.size()));
        }

        boolean lacks(Seen seen) {
            boolean replaces = isAlone()
                    && seen.file.toString().endsWith(ALONE)
                    && (size > seen.checkpoint.size() || isExcusable(seen));
            boolean isInClosedPart = seen.checkpoint.size() < begins
                    && readings.stream().anyMatch(other -> other.stillThere.contains(seen.file));
            return !stillThere.contains(seen.file) && !replaces && !isInClosedPart && !isArchived(seen);
        }

        /** The closed part of a git anchor also has the larger checkpoints that another history had sent by then. */
        private boolean isArchived(Seen seen) {
            return seen.checkpoint.size() < archivedBefore || (archivedBefore > 0 && isExcusable(seen));
        }

        String whyLost(Seen seen) {
            return seen.checkpoint.size() < begins
                    ? "The anchor " + name + " was closed after the checkpoint of " + seen.checkpoint.size()
                            + " records that an earlier run saw, and no file that was read has it, so it could hide a rollback."
                            + " Put the closed file beside the anchor. The evidence is " + seen.file + "."
                    : sentence(name, seen);
        }

        private boolean isAlone() {
            return isGiven && count == 1;
        }

        void remember(String origin, List<Seen> earlier) {
            Optional<Seen> own = own(earlier);
            Found best = Stream.concat(Stream.ofNullable(largest), newest.stream())
                    .max(Comparator.comparingLong(Found::size))
                    .orElse(null);
            if (best == null) {
                return;
            }
            Optional<Seen> larger = own.filter(seen -> seen.checkpoint.size() >= best.size);
            if (larger.filter(
                            seen -> !isExcusable(seen) || seen.checkpoint.text().equals(best.note.text()))
                    .isPresent()) {
                return;
            }
            Path file = folderOf(origin).resolve(id + (isAlone() ? ALONE : AMONG_OTHERS));
            try {
                PrivateFiles.createFolders(folderOf(origin));
                if (larger.isPresent() || own.filter(this::isArchived).isPresent()) {
                    Files.copy(
                            own.get().file,
                            file.resolveSibling(
                                    id + "-" + own.get().checkpoint.size() + (larger.isPresent() ? EXCUSED : ARCHIVED)),
                            StandardCopyOption.REPLACE_EXISTING);
                }
                Durable.replace(file, best.note.format().getBytes(UTF_8));
                if (own.isPresent() && !own.get().file.equals(file)) {
                    Files.deleteIfExists(own.get().file);
                }
            } catch (IOException e) {
                remarks.add("The next run cannot tell whether " + name + " has lost checkpoints, because " + file
                        + " cannot be written: set audit.anchor.folder to another folder.");
            }
        }
    }
}
