// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.Lineage;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.store.api.AuditRow;

/**
 * Chooses and downloads the backup chain to restore from a backup place.
 *
 * <p>It normally chooses the chain that reaches the highest audit record. That is not always the newest chain, because
 * increments continue in the old chain while a full backup is written. Unauthenticated names and headers only select
 * the chains that are worth downloading, and their authenticated content decides.
 */
public final class PlaceReader {
    /**
     * The downloaded chain that is to be restored, with what the operator should know about it.
     *
     * @param leftOut what is wrong with each file that was skipped because of {@link Selection#lastGood}
     * @param lastInPlace the number of the last audit record that the place claims to have
     * @param recordsInPlace how many records of the chosen audit log the place claims to have, in any of its histories
     * @param warnings reasons why the place may have more than the copy, or the copy more than was requested
     * @param later the changes after the end of the copy; empty until {@link #withLater} has read them
     */
    public record Chosen(
            ChainCopy copy,
            List<String> leftOut,
            long lastInPlace,
            long recordsInPlace,
            List<String> warnings,
            Optional<LaterChanges> later) {}

    private final Place place;
    private final SealKeySource seals;
    private final Path scratch;
    private final Progress progress;
    private final Map<String, ChainFetcher> fetchers = new HashMap<>();

    /** The chains of other histories that the chosen chain's store has merged or set aside. */
    private Set<String> settled = Set.of();

    /** Creates a reader that downloads to the folder {@code scratch}, which the caller has to delete. */
    public PlaceReader(Place place, SealKeySource seals, Path scratch, Progress progress) {
        this.place = place;
        this.seals = seals;
        this.scratch = scratch;
        this.progress = progress;
    }

    /**
     * Chooses the chain that matches the selection, and downloads and authenticates it.
     *
     * @throws HsmException DATA_INVALID if a file is missing or damaged; ARGUMENTS_BAD if the selection is ambiguous or
     *     matches nothing; GENERAL_ERROR if no seal opens the chain; DEVICE_ERROR if the place cannot be read
     */
    public Chosen fetch(Selection selection) {
        try {
            List<ListedChain> all = ListedChain.all(place, "");
            List<ListedChain> named = named(all, selection.log());
            List<ListedChain> chains = ofNewestLog(named, selection.until());
            Chosen best;
            try {
                best = chooseDespiteSettled(chains, selection);
            } catch (HsmException e) {
                throw chains.size() == named.size()
                        ? e
                        : e.fault().because(e.getMessage() + ". Also, " + severalLogs(named), e);
            }
            return all.size() == 1 ? best : onlyHistory(all, named, best, selection);
        } catch (PlaceException e) {
            Fault fault = e.kind() == PlaceException.Kind.NOT_SET_UP ? Fault.ARGUMENTS_BAD : Fault.DEVICE_ERROR;
            throw fault.because(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw Fault.DEVICE_ERROR.because("cannot read the place " + place.name() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Chooses a chain, and after a failure tries again without the chains that a lineage file claims to be merged or
     * set aside. Such a chain may be the longest, and damage in it must not stop the restore. {@link #onlyHistory}
     * verifies those claims afterwards.
     */
    private Chosen chooseDespiteSettled(List<ListedChain> chains, Selection selection) throws IOException {
        try {
            return choose(chains, selection);
        } catch (HsmException e) {
            List<ListedChain> others = new ArrayList<>(chains);
            for (ListedChain chain : chains) {
                claimedLineage(chain).stream()
                        .flatMap(lineage -> lineage.earlier().stream())
                        .filter(end -> !end.isOwn())
                        .forEach(end -> others.removeIf(
                                each -> each.name().equals(end.chain()) && each.lastNumber() <= end.number()));
            }
            if (others.isEmpty()
                    || others.size() == chains.size()
                    || !selection.until().equals(Until.END)) {
                throw e;
            }
            fetchers.clear();
            return choose(others, selection);
        }
    }

    private Chosen choose(List<ListedChain> among, Selection selection) throws IOException {
        List<ListedChain> chains = oldestFirst(among);
        List<String> leftOut = new ArrayList<>();
        ChainCopy best = furthest(chains, selection, leftOut);
        long last = Math.max(best.last().number(), lastClaimed(chains));
        return new Chosen(
                best, leftOut, last, last + 1, warnings(chains, best, selection.until(), leftOut), Optional.empty());
    }

    private List<String> warnings(List<ListedChain> chains, ChainCopy best, Until until, List<String> leftOut)
            throws IOException {
        List<String> warnings = new ArrayList<>();
        List<String> unreadable = chains.stream()
                .filter(chain -> !chain.name().equals(best.name()))
                .flatMap(chain -> chain.unreadable().values().stream().limit(1))
                .filter(why -> leftOut.stream().noneMatch(why::equals))
                .toList();
        if (!unreadable.isEmpty()) {
            warnings.add(
                    unreadable.get(unreadable.size() - 1) + ", so its backup chain may have keys that are not restored"
                            + (unreadable.size() > 1 ? ". Chains with such files: " + unreadable.size() : ""));
        }
        UnfinishedFiles.describe(place, best.name()).ifPresent(warnings::add);
        if (until.isTime()) {
            firstAfter(best, until)
                    .ifPresent(ahead -> warnings.add("record " + ahead.number() + " of " + ahead.time()
                            + " is included, because later records are dated before " + until
                            + ": the clock has jumped. To end before that record, use --until "
                            + Math.max(0, ahead.number() - 1)));
        }
        return warnings;
    }

    private Optional<LastRecord> firstAfter(ChainCopy copy, Until until) {
        try (OpenChain open = new OpenChain(copy, seals)) {
            AuditSource log = open.log();
            for (AuditRow row = log.next(); row != null; row = log.next()) {
                LastRecord record = LastRecord.of(row, Instant.EPOCH);
                if (!until.admits(record)) {
                    return Optional.of(record);
                }
            }
            return Optional.empty();
        }
    }

    /**
     * Returns {@code chosen} with the changes that any chain of its audit log has after the end of the copy, except for
     * chains of settled histories. A failed read is reported in the result and not thrown, because the restore must not
     * depend on this list.
     */
    public Chosen withLater(Chosen chosen, Until until) {
        ChainCopy copy = chosen.copy();
        UUID log = copy.manifest().record().log();
        LaterChanges later = new LaterChanges(place.name(), log, copy.last().number() + 1, until);
        try {
            for (ListedChain chain : ListedChain.all(place, log + "/")) {
                if (!settled.contains(chain.name())) {
                    try {
                        later.add(fetcher(chain), seals);
                    } finally {
                        // Delete the downloaded files now, because the restored store may need the disk space.
                        fetcher(chain).discardUnless(copy.folder());
                    }
                }
            }
        } catch (IOException e) {
            later.noteUnread(String.valueOf(e.getMessage()));
        }
        long last = Math.max(chosen.lastInPlace(), later.last());
        return new Chosen(copy, chosen.leftOut(), last, chosen.recordsInPlace(), chosen.warnings(), Optional.of(later));
    }

    /**
     * Returns the changes that this place has from the audit record {@code first} on, for a log that was restored from
     * another source.
     */
    public LaterChanges later(UUID log, long first) throws IOException {
        LaterChanges later = new LaterChanges(place.name(), log, first, Until.END);
        for (ListedChain chain : ListedChain.all(place, "")) {
            if (!chain.first().log().equals(log)) {
                later.noteUnread("the place also has the log " + chain.first().log()
                        + ", from another store or from before or after a restore");
                continue;
            }
            later.add(fetcher(chain), seals);
            if (chain.lastNumber() > 0 && chain.header(chain.lastNumber()).isEmpty()) {
                later.noteUnread("the increment " + chain.describe(chain.lastNumber()) + " is damaged or unreadable");
            }
            chain.unreadable().values().forEach(later::noteUnread);
        }
        return later;
    }

    private static long lastClaimed(List<ListedChain> chains) throws IOException {
        long end = 0;
        for (ListedChain chain : chains) {
            end = Math.max(end, chain.claimedRecords());
        }
        return end - 1;
    }

    private List<ListedChain> named(List<ListedChain> all, String named) throws IOException {
        if (all.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("the place " + place.name() + " has no backup");
        }
        List<ListedChain> chains = all.stream()
                .filter(chain ->
                        chain.first().prefix().toLowerCase(Locale.ROOT).startsWith(named.toLowerCase(Locale.ROOT)))
                .toList();
        if (chains.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the place " + place.name() + " has no backup of " + named + ", only of " + logs(all));
        }
        return chains;
    }

    /**
     * Returns the chains of the one audit log that no restore has replaced, and fails if several logs remain. It trusts
     * the lineage files for now, and {@link #onlyHistory} authenticates them once a seal has opened.
     */
    private List<ListedChain> ofNewestLog(List<ListedChain> chains, Until until) throws IOException {
        Set<UUID> logs =
                chains.stream().map(chain -> chain.first().log()).collect(Collectors.toCollection(HashSet::new));
        if (logs.size() > 1 && until.equals(Until.END)) {
            logs.removeAll(Rivals.replacedLogs(place, Lineage::claimedBy));
        }
        if (logs.size() != 1) {
            throw Fault.ARGUMENTS_BAD.because(severalLogs(chains));
        }
        return chains.stream()
                .filter(chain -> logs.contains(chain.first().log()))
                .toList();
    }

    private String severalLogs(List<ListedChain> chains) throws IOException {
        return "the place " + place.name()
                + " has backups of several logs, from other stores or from before a restore or a salvage: choose one with --log. They are "
                + logs(chains);
    }

    private static String logs(List<ListedChain> chains) throws IOException {
        Map<UUID, ListedChain> newest = new LinkedHashMap<>();
        chains.forEach(chain -> newest.put(chain.first().log(), chain));
        List<String> words = new ArrayList<>();
        for (ListedChain chain : newest.values()) {
            words.add(chain.first().log() + " (" + chain.lastWritten() + ")");
        }
        return String.join(", ", words);
    }

    /**
     * Sorts chains by the audit record at which their full backup ends. The times in their names are unreliable,
     * because they have only seconds and a clock can be set back. Only a chain whose record is unknown is ordered by
     * its name.
     */
    private List<ListedChain> oldestFirst(List<ListedChain> byName) throws IOException {
        if (byName.size() == 1) {
            return byName;
        }
        Map<String, Long> starts = new HashMap<>();
        long latest = 0;
        for (ListedChain chain : byName) {
            Optional<Increment.Header> first = chain.header(1);
            long start = first.isPresent()
                    ? first.get().firstRecord()
                    : recordOfBackup(chain).map(AuditRecord::seq).orElse(latest);
            starts.put(chain.name(), start);
            latest = Math.max(latest, start);
        }
        return byName.stream()
                .sorted(Comparator.comparing(chain -> starts.getOrDefault(chain.name(), 0L)))
                .toList();
    }

    private ChainCopy furthest(List<ListedChain> chains, Selection selection, List<String> leftOut) throws IOException {
        ChainCopy best = null;
        for (int i = chains.size() - 1; i >= 0; i--) {
            ListedChain chain = chains.get(i);
            if (beginsAfter(chain, selection.until()) || (best != null && !mayPass(chain, best, selection.until()))) {
                continue;
            }
            try {
                Optional<ChainCopy> copy = fetcher(chain).fetch(selection.until(), seals);
                copy.map(ChainCopy::damage)
                        .ifPresent(damage -> leaveOut(damage, chain, copy.get(), selection, leftOut));
                if (copy.isPresent()
                        && (best == null
                                || copy.get().last().number() > best.last().number())) {
                    best = copy.get();
                }
            } catch (DamagedChainException e) {
                if (!selection.lastGood()) {
                    String other = chains.size() > 1
                            ? ". To restore the last chain that opens, add --last-good. Then "
                                    + LaterChanges.recovery(place.name())
                            : "";
                    throw e.fault().because(e.getMessage() + other, e);
                }
                leftOut.add(String.valueOf(e.getMessage()));
            } catch (HsmException e) {
                throw e.fault() == Fault.GENERAL_ERROR ? withEarlierSeals(e, chain) : e;
            }
        }
        if (best != null) {
            return best;
        }
        throw leftOut.isEmpty()
                ? Fault.ARGUMENTS_BAD.because("the place " + place.name() + " does not go back to " + selection.until()
                        + ": its oldest full backup is " + chains.get(0).describe(0))
                : Fault.DATA_INVALID.because("nothing can be restored: " + String.join("; ", leftOut));
    }

    /**
     * Adds advice to the error for a chain that no seal opens. The advice names the last earlier chain that may have
     * other seals, even if {@code --log} has excluded it.
     */
    private HsmException withEarlierSeals(HsmException sealed, ListedChain chain) throws IOException {
        Optional<ByteBuffer> root = claimedRoot(chain);
        String advice = "";
        for (ListedChain earlier :
                oldestFirst(ListedChain.all(place, chain.first().log() + "/"))) {
            if (earlier.name().equals(chain.name())) {
                break;
            }
            if (root.isEmpty() || !root.equals(claimedRoot(earlier))) {
                advice = ". If you only have an earlier seal, choose an earlier chain, such as --log " + earlier.name();
            }
        }
        return advice.isEmpty() ? sealed : sealed.fault().because(sealed.getMessage() + advice, sealed);
    }

    /** Returns the hash of a chain's sealed root key from its unauthenticated lineage file; empty if it has none. */
    private Optional<ByteBuffer> claimedRoot(ListedChain chain) throws IOException {
        return claimedLineage(chain).map(lineage -> ByteBuffer.wrap(lineage.root()));
    }

    private Optional<Lineage> claimedLineage(ListedChain chain) throws IOException {
        return ChainRecords.lineageFile(place, chain.name()).flatMap(Lineage::claimedBy);
    }

    private void leaveOut(String damage, ListedChain chain, ChainCopy copy, Selection selection, List<String> leftOut) {
        if (!selection.lastGood()) {
            Fault fault =
                    chain.unreadable().containsKey(copy.increments() + 1) ? Fault.DEVICE_ERROR : Fault.DATA_INVALID;
            throw fault.because(damage + ". Put the right file back, or use another place. With"
                    + " --last-good, this chain is restored up to record "
                    + copy.last().number() + " of " + copy.last().time() + ". Then "
                    + LaterChanges.recovery(place.name()));
        }
        leftOut.add(damage);
    }

    private ChainFetcher fetcher(ListedChain chain) {
        return fetchers.computeIfAbsent(chain.name(), name -> new ChainFetcher(chain, scratch, progress));
    }

    private static boolean beginsAfter(ListedChain chain, Until until) throws IOException {
        return chain.isAfter(until.time())
                || (until.record() < Long.MAX_VALUE
                        && chain.header(1)
                                .filter(first -> first.firstRecord() - 1 > until.record())
                                .isPresent());
    }

    /**
     * Whether a chain may reach a later audit record than {@code best}, and so is worth downloading. That includes a
     * chain whose second-to-last file reaches {@code best}, because its last header may be damaged.
     */
    private boolean mayPass(ListedChain chain, ChainCopy best, Until until) throws IOException {
        long reached = best.last().number();
        if (reached >= until.record()) {
            return false;
        }
        Optional<Increment.Header> last = chain.header(chain.lastNumber());
        Optional<Increment.Header> before = chain.header(chain.lastNumber() - 1);
        if (last.isEmpty() && before.isEmpty()) {
            return recordOfBackup(chain)
                    .filter(record -> record.seq() > reached)
                    .isPresent();
        }
        return last.filter(header -> header.endRecord() - 1 > reached).isPresent()
                || before.filter(header -> header.endRecord() > reached).isPresent();
    }

    /**
     * Returns the BACKUP record in the chain's manifest; empty if the full backup is damaged. That record comes after
     * all audit records in the full backup.
     */
    private Optional<AuditRecord> recordOfBackup(ListedChain chain) throws IOException {
        try {
            return Optional.of(fetcher(chain).manifest().record());
        } catch (DamagedChainException e) {
            return Optional.empty();
        }
    }

    /**
     * Checks that no other history competes with the longest chain, and returns the chain to restore. That is a shorter
     * chain if its store has merged or set aside the longest one's changes. If the histories still compete, it fails
     * and asks for {@code --log}.
     */
    private Chosen onlyHistory(List<ListedChain> all, List<ListedChain> named, Chosen longest, Selection selection)
            throws IOException {
        UUID log = longest.copy.manifest().record().log();
        Rivals rivals = rivals(all, longest.copy);
        if (named.stream()
                .map(chain -> chain.first().log())
                .anyMatch(other -> !other.equals(log) && !rivals.replaced().contains(other))) {
            throw Fault.ARGUMENTS_BAD.because(severalLogs(named));
        }
        if (rivals.among(named).isEmpty()) {
            return beside(all, longest, rivals);
        }
        String own = "written by the node " + longest.copy.manifest().record().node() + " until "
                + longest.copy.last().time();
        for (String name : rivals.among(named)) {
            fetchers.remove(name);
            try {
                Chosen other = choose(
                        named.stream()
                                .filter(chain -> chain.name().equals(name))
                                .toList(),
                        selection);
                Rivals its = rivals(all, other.copy);
                if (its.among(named).isEmpty() && its.accounted().contains(longest.copy.name())) {
                    return beside(all, other, its);
                }
                own = its.open().getOrDefault(longest.copy.name(), own);
            } catch (HsmException e) {
                // This chain is still offered as a choice. A user who chooses it then sees why it fails.
            }
        }
        throw Fault.ARGUMENTS_BAD.because("the place " + place.name()
                + " has two histories: the store was copied or rolled back, and each history may have keys that the other lacks. Choose with --log "
                + longest.copy.name() + " (" + own + ")"
                + rivals.among(named).stream()
                        .map(name -> " or --log " + name + " (" + rivals.open().get(name) + ")")
                        .collect(Collectors.joining()));
    }

    private Rivals rivals(List<ListedChain> all, ChainCopy copy) throws IOException {
        return Rivals.of(place, copy, seals, scratch, name -> {
            for (ListedChain chain : all) {
                if (chain.name().equals(name)) {
                    return recordOfBackup(chain);
                }
            }
            return Optional.empty();
        });
    }

    /**
     * Returns {@code chosen} with warnings about the other histories in the place, and with their records counted in
     * {@code recordsInPlace}.
     */
    private Chosen beside(List<ListedChain> all, Chosen chosen, Rivals rivals) throws IOException {
        UUID log = chosen.copy.manifest().record().log();
        long last = lastClaimed(
                all.stream().filter(chain -> chain.first().log().equals(log)).toList());
        List<String> warnings = new ArrayList<>(chosen.warnings);
        settled = rivals.settled();
        warnings.addAll(rivals.passedOver());
        rivals.open()
                .forEach((name, what) -> warnings.add(
                        "the backup chain " + name + " has another history (" + what + "), which is not restored"));
        return new Chosen(
                chosen.copy,
                chosen.leftOut,
                chosen.lastInPlace,
                Math.max(last + 1, chosen.recordsInPlace),
                warnings,
                chosen.later);
    }
}
