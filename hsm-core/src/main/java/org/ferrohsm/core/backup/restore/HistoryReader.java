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
 * Finds the other histories in a place, for a running store and for a restore (ADR 109). Only what a root key has authenticated
 * counts, so a stranger's files stop nothing. It reads no file of a chain that the baseline has accounted for. For one thread.
 */
public final class HistoryReader {
    /** How many of a log's newest chains a running store asks for a further file, besides those of other histories. */
    private static final int WATCHED = 6;

    /**
     * What a place has.
     *
     * @param own the chains that have turned out to be part of the baseline
     * @param doubts why chains could not be compared, by their names
     * @param damaged the chains of which a file was needed, and is missing or does not open
     * @param listed all chains of related logs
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

    /** The chains that have been found to have another history. */
    private final Map<String, ChainRecords> others = new HashMap<>();

    private final Map<UUID, Optional<RestoredFrom>> origins = new HashMap<>();
    private volatile boolean hasSeenOther;

    /** {@code keys} are the baseline's, and stay the caller's. {@code unsealer} opens the chains that have another root key. */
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

    /** Whether it has met a record that the baseline lacks, even if it is still reading. Any thread may ask. */
    public boolean hasSeenOther() {
        return hasSeenOther;
    }

    /** How much of what the baseline has accounted for is looked at again. */
    public enum Depth {
        /** Only further files of the newest chains. */
        NEW,
        /** Also the newest histories that have been settled, which may explain a checkpoint. */
        SETTLED,
        /** Further files of all chains. */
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
            // They may be the beginnings of one that has been settled.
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

    /** The lineage of the baseline's newest chain vouches for the earlier ones, even if old records are damaged. */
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

    /** The newest chain may be unfinished, so the one before it is asked too. */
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
            // It is not opened, because its root key may be long gone.
            found.own.add(new ChainEnd(chain.name(), chain.lastNumber(), LogPoint.START, ChainEnd.Kind.OWN));
            return;
        }
        Optional<Lineage> lineage = ChainRecords.lineage(place, chain.name(), keys.get());
        // A history that is known to be another stays so, also after this log has been pruned beyond its end.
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
            // All that is left of it has been decided on, although no record shows that any more.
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

    /** The last state among these records that the baseline has had. */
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

    /** After a pruning, no record links a chain to the one before it, but its lineage does. */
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

    /** The rows of a chain, in a store in memory. Unlike the rest of this class, any thread may use them. */
    public ChainStates states() {
        return new ChainStates(place, seals.get(), scratch.get());
    }
}
