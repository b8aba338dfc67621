// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Lineage;
import org.ferrohsm.core.backup.RestoredFrom;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.seal.EarlierRoots;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other histories in a backup place by comparing its backup chains with a {@link Baseline} (ADR 109). Running
 * stores and restores both use it. Not thread-safe.
 *
 * <p>Only data that a root key authenticates counts, so files that an outsider puts into the place cannot stop a store.
 * Chains that the baseline has accounted for are read again only as far as the {@link Depth} demands.
 */
public final class HistoryReader {
    /**
     * How many of an audit log's newest backup chains a running store checks for new files. The chains of other
     * histories are always checked.
     */
    private static final int WATCHED = 6;

    /**
     * The result of comparing a backup place with the baseline.
     *
     * @param own the chains that turned out to belong to the baseline's history
     * @param doubts the reason for each chain that could not be compared, by the chain's name
     * @param damaged the chains in which a needed file is missing or does not open
     * @param listed all chains of the baseline's audit log and of related logs
     */
    public record Found(
            List<Branch> branches,
            List<ChainEnd> own,
            SortedMap<String, String> doubts,
            Set<String> damaged,
            Set<String> listed) {
        public static Found nothing() {
            return new Found(new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new HashSet<>(), new HashSet<>());
        }
    }

    private final Place place;
    private final Supplier<RootKeys> keys;
    private final Supplier<SealKeySource> seals;
    private final Supplier<Path> scratch;

    /** The cached records of the chains that belong to another history, by the chain's name. */
    private final Map<String, ChainRecords> others = new HashMap<>();

    private final Map<UUID, Optional<RestoredFrom>> origins = new HashMap<>();
    private volatile boolean hasSeenOther;

    /**
     * Creates a reader for one backup place.
     *
     * @param keys supplies the baseline's root keys, which the reader does not close
     * @param unsealer supplies the seals for chains that have another root key
     */
    public HistoryReader(
            Place place, Supplier<RootKeys> keys, Supplier<SealKeySource> unsealer, Supplier<Path> scratch) {
        this.place = place;
        this.keys = keys;
        this.seals = () -> new EarlierRoots(keys.get(), unsealer.get());
        this.scratch = scratch;
    }

    public Place place() {
        return place;
    }

    /**
     * Whether the reader has found an audit record that the baseline lacks, even if it is still reading. Any thread may
     * call this.
     */
    public boolean hasSeenOther() {
        return hasSeenOther;
    }

    /** How much is read again of the chains that the baseline has accounted for. Unknown chains are always read. */
    public enum Depth {
        /** Reads a known chain only if it has a new file, and is among the newest or belongs to another history. */
        NEW,
        /** Also reads the newest chains of settled histories again, because their records may explain a checkpoint. */
        SETTLED,
        /** Like {@link #SETTLED}, but checks every chain for new files. */
        ALL
    }

    public Found read(Baseline baseline, Depth depth) throws IOException {
        Found found = Found.nothing();
        Map<UUID, List<String>> logs = new LinkedHashMap<>();
        for (String log : place.folders("")) {
            for (String chain : place.folders(log + "/")) {
                firstFile(log + "/" + chain)
                        .ifPresent(file -> logs.computeIfAbsent(file.log(), first -> new ArrayList<>())
                                .add(log + "/" + chain));
            }
        }
        readOrigins(logs, baseline.log());
        Map<String, ChainEnd> known = withAncestors(baseline, logs.getOrDefault(baseline.log(), List.of()));
        for (Map.Entry<UUID, List<String>> log : logs.entrySet()) {
            List<String> chains = log.getValue();
            Baseline.Relation relation =
                    baseline.relationOf(log.getKey(), origins).orElse(null);
            List<String> settled = chains.stream()
                    .filter(chain -> Optional.ofNullable(known.get(chain))
                            .filter(end -> !end.isOwn())
                            .isPresent())
                    .toList();
            for (int i = 0; relation != null && i < chains.size(); i++) {
                String chain = chains.get(i);
                found.listed.add(chain);
                if (isDue(known.get(chain), depth, isAmongNewest(chain, chains) || isAmongNewest(chain, settled))) {
                    for (ListedChain listed : ListedChain.all(place, chain + "/")) {
                        compare(baseline, relation, listed, found);
                    }
                }
            }
        }
        others.keySet().retainAll(found.listed);
        if (depth == Depth.NEW && !found.branches.isEmpty()) {
            // The branches that were found may be prefixes of a settled history, so read the settled ones too.
            return read(baseline, Depth.SETTLED);
        }
        return new Found(joinAcrossGaps(found.branches), found.own, found.doubts, found.damaged, found.listed);
    }

    private static boolean isAmongNewest(String chain, List<String> chains) {
        return chains.subList(Math.max(0, chains.size() - WATCHED), chains.size())
                .contains(chain);
    }

    private static Optional<ChainFile> firstFile(String chain) {
        return ChainFile.parse(chain + "/0000000000.backup");
    }

    /**
     * Returns the chains that the baseline has accounted for, and those that the lineage file of its newest chain
     * names. The lineage file vouches for the earlier chains even if old audit records are damaged.
     */
    private Map<String, ChainEnd> withAncestors(Baseline baseline, List<String> chains) throws IOException {
        ChainEnd newest = baseline.known().values().stream()
                .filter(end -> end.isOwn() && chains.contains(end.chain()))
                .max(Comparator.comparingLong(end -> end.point().count()))
                .orElse(null);
        return newest == null
                ? baseline.known()
                : ChainEnd.byChain(Stream.concat(
                        baseline.known().values().stream(),
                        ChainRecords.lineage(place, newest.chain(), keys.get()).stream()
                                .flatMap(lineage -> lineage.earlier().stream())));
    }

    /**
     * Reads from the lineage files which audit log each other log was restored from. It tries the two newest chains of
     * each log, because the newest may be unfinished.
     */
    private void readOrigins(Map<UUID, List<String>> logs, UUID own) throws IOException {
        for (Map.Entry<UUID, List<String>> log : logs.entrySet()) {
            List<String> chains = log.getValue();
            for (String chain : chains.subList(Math.max(0, chains.size() - 2), chains.size())) {
                if (!log.getKey().equals(own) && !origins.containsKey(log.getKey())) {
                    ChainRecords.lineage(place, chain, keys.get())
                            .ifPresent(lineage -> origins.put(log.getKey(), lineage.origin()));
                }
            }
        }
    }

    private boolean isDue(@Nullable ChainEnd known, Depth depth, boolean isWatched) throws IOException {
        if (known == null
                || (!known.isOwn() && depth != Depth.NEW && (isWatched || others.containsKey(known.chain())))) {
            return true;
        }
        return (isWatched || !known.isOwn() || depth == Depth.ALL)
                && !place.list(firstFile(known.chain())
                                .orElseThrow()
                                .at(known.number() + 1)
                                .name())
                        .isEmpty();
    }

    private void compare(Baseline baseline, Baseline.Relation relation, ListedChain chain, Found found)
            throws IOException {
        UUID log = chain.first().log();
        if (relation == Baseline.Relation.REPLACED
                && baseline.hasPassedOver(
                        relation, log, chain.claimedRecords(), chain.lastTime().toEpochMilli())) {
            // The chain predates the restore. It is not opened, because its root key may no longer be available.
            found.own.add(new ChainEnd(chain.name(), chain.lastNumber(), LogPoint.START, ChainEnd.Kind.OWN));
            return;
        }
        Optional<Lineage> lineage = ChainRecords.lineage(place, chain.name(), keys.get());
        // A chain that is known to belong to another history keeps that status, even after this audit log has been
        // pruned beyond the chain's end.
        Predicate<ChainEnd> passesOther =
                end -> Optional.ofNullable(baseline.known().get(end.chain()))
                        .filter(other -> !other.isOwn() && other.number() <= end.number())
                        .isPresent();
        ChainEnd listedEnd = new ChainEnd(chain.name(), chain.lastNumber(), LogPoint.START, ChainEnd.Kind.OTHER);
        boolean isOfOther = passesOther.test(listedEnd)
                || lineage.stream()
                        .flatMap(known -> known.earlier().stream())
                        .filter(ChainEnd::isOwn)
                        .anyMatch(passesOther);
        Function<LogPoint, LogHistory.Presence> presence = point -> {
            LogHistory.Presence shared = baseline.shares(log, point, origins);
            return shared == LogHistory.Presence.ARCHIVED && isOfOther && relation == Baseline.Relation.SAME
                    ? LogHistory.Presence.NO
                    : shared;
        };
        ChainRecords reader = others.computeIfAbsent(chain.name(), name -> new ChainRecords(keys, seals, scratch));
        Predicate<LogPoint> isShared = point -> presence.apply(point) == LogHistory.Presence.YES;
        Predicate<Stretch> isPassedOver =
                file -> baseline.hasPassedOver(relation, log, file.end().count(), file.millis());
        Predicate<Stretch> endsShared = isPassedOver.or(file -> isShared.test(file.end()));
        List<String> problems = new ArrayList<>();
        NavigableMap<Long, Stretch> files = reader.readBack(
                chain, endsShared, isPassedOver.or(file -> isEnough(presence.apply(file.start()))), problems);
        if (files.isEmpty()) {
            lineage.ifPresent(known -> files.put(0L, Stretch.empty(known.head(), known.node(), known.millis())));
        }
        if (files.isEmpty() || files.lastKey() < chain.lastNumber()) {
            found.doubts.put(chain.name(), problems.get(0));
        }
        boolean lacksSettledEnd = Optional.ofNullable(baseline.known().get(chain.name()))
                .filter(settled -> !settled.isOwn() && files.ceilingKey(settled.number()) == null)
                .isPresent();
        if (!problems.isEmpty() || lacksSettledEnd) {
            found.damaged.add(chain.name());
        }
        if (lacksSettledEnd) {
            // The chain's last settled file is gone or does not open. The remaining files precede it and so are settled
            // too, although no record shows that any more.
            return;
        }
        Stretch last = files.isEmpty() ? null : files.lastEntry().getValue();
        if (last == null || endsShared.test(last)) {
            others.remove(chain.name());
            Optional.ofNullable(last)
                    .ifPresent(end ->
                            found.own.add(new ChainEnd(chain.name(), files.lastKey(), end.end(), ChainEnd.Kind.OWN)));
        } else if (presence.apply(last.end()) == LogHistory.Presence.ARCHIVED) {
            if (!baseline.settled().contains(last.end())) {
                found.doubts.put(
                        chain.name(),
                        relation == Baseline.Relation.SAME
                                ? "it ends among records that have been archived"
                                : "it is dated after the restore, but ends before the restored record");
            }
        } else {
            Stretch all = Stretch.join(new ArrayDeque<>(files.values()));
            Stretch first = files.firstEntry().getValue();
            Optional<LogPoint> fork = isPassedOver.test(first) ? Optional.of(first.end()) : fork(presence, all);
            LogPoint from = fork.or(() -> lineage.stream()
                            .flatMap(known -> known.earlier().stream())
                            .filter(end -> end.isOwn() && end.chain().startsWith(log.toString()))
                            .map(ChainEnd::point)
                            .sorted(Comparator.comparingLong(point -> -point.count()))
                            .filter(isShared)
                            .findFirst())
                    .orElse(LogPoint.START);
            found.branches.add(new Branch(
                            log,
                            relation,
                            place.name(),
                            List.of(new ChainEnd(chain.name(), files.lastKey(), all.end(), ChainEnd.Kind.OTHER)),
                            from,
                            from,
                            List.of(fork.isPresent() ? all.after(from.count()) : all),
                            reader.isUnderOwnRoot())
                    .knowing(baseline.settled()));
        }
    }

    private boolean isEnough(LogHistory.Presence start) {
        if (start.mayDiffer()) {
            hasSeenOther = true;
        }
        return !start.mayDiffer();
    }

    /** Finds the fork by binary search: the last log state among these records that the baseline shares. */
    private static Optional<LogPoint> fork(Function<LogPoint, LogHistory.Presence> presence, Stretch records) {
        long low = records.start().count();
        for (long high = records.end().count(); high - low > 1; ) {
            long middle = (low + high) / 2;
            if (presence.apply(records.at(middle)).mayDiffer()) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return Optional.of(records.at(low)).filter(point -> presence.apply(point) == LogHistory.Presence.YES);
    }

    /**
     * Joins the branches that belong to one history, by their lineage files. After the audit log has been pruned, no
     * record links a backup chain to its predecessor, but its lineage file still does.
     */
    private List<Branch> joinAcrossGaps(List<Branch> branches) throws IOException {
        List<Branch> tips = new ArrayList<>(Branch.tips(branches.stream()));
        for (int i = 0; i < tips.size(); i++) {
            Set<LogPoint> ancestors =
                    ChainRecords.lineage(place, tips.get(i).chains().get(0).chain(), keys.get()).stream()
                            .flatMap(lineage -> lineage.earlier().stream())
                            .filter(ChainEnd::isOwn)
                            .map(ChainEnd::point)
                            .collect(Collectors.toSet());
            for (Branch earlier : List.copyOf(tips.subList(i + 1, tips.size()))) {
                if (earlier.log().equals(tips.get(i).log()) && ancestors.contains(earlier.end())) {
                    tips.set(i, tips.get(i).after(earlier));
                    tips.remove(earlier);
                }
            }
        }
        return tips;
    }

    /**
     * Returns a reader that restores the rows of this place's chains into memory. Unlike this class, it may be used
     * from any thread.
     */
    public ChainStates states() {
        return new ChainStates(place, seals.get(), scratch.get());
    }
}
