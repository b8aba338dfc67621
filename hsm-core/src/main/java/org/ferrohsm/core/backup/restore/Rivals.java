// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.LogFork;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.Lineage;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;

/**
 * The other histories in a backup place that may have keys which the backup chain to be restored lacks.
 *
 * @param open the competing chains by name, each with a description such as who wrote it and what it changed
 * @param passedOver warnings about histories that the chain's store has set aside, or that cannot be compared with it
 * @param replaced the audit logs that restores have replaced, according to authentic lineage files
 * @param accounted the chains whose changes the chain to be restored provably has, or has set aside
 * @param settled the accounted chains that belong to another history
 */
record Rivals(
        Map<String, String> open,
        List<String> passedOver,
        Set<UUID> replaced,
        Set<String> accounted,
        Set<String> settled) {
    /** Reads the BACKUP record in the manifest of a chain's full backup. */
    interface Manifests {
        Optional<AuditRecord> recordOf(String chain) throws IOException;
    }

    private static final int MOST_NAMED = 8;

    static Rivals of(Place place, ChainCopy copy, SealKeySource seals, Path scratch, Manifests manifests)
            throws IOException {
        try (OpenChain chain = new OpenChain(copy, seals);
                RootKeys keys = chain.keys()) {
            List<LogFork> forks = new ArrayList<>();
            Set<UUID> tokens = new HashSet<>();
            Stretch log = ChainRecords.lastOf(
                    chain.log(),
                    any -> false,
                    row -> AuditRecord.of(row).map(AuditRecord::event).ifPresent(event -> {
                        LogFork.of(event).ifPresent(forks::add);
                        Optional.ofNullable(event.token()).ifPresent(tokens::add);
                    }));
            Optional<Lineage> lineage = ChainRecords.lineage(place, copy.name(), keys);
            Baseline baseline = baseline(copy, log, lineage, forks);
            HistoryReader.Found found = new HistoryReader(place, () -> keys, () -> seals, () -> scratch)
                    .read(baseline, HistoryReader.Depth.ALL);
            Rivals rivals = new Rivals(
                    new LinkedHashMap<>(),
                    new ArrayList<>(),
                    replacedLogs(place, file -> Lineage.open(file, keys.first())),
                    new HashSet<>(found.listed()),
                    new HashSet<>());
            found.branches().stream()
                    .filter(Branch::isOpen)
                    .flatMap(branch -> branch.chains().stream())
                    .map(ChainEnd::chain)
                    .forEach(rivals.accounted::remove);
            rivals.accounted.removeAll(found.doubts().keySet());
            Stream.concat(
                            baseline.known().values().stream(),
                            found.branches().stream()
                                    .filter(Branch::isSettled)
                                    .flatMap(branch -> branch.chains().stream()))
                    .filter(end -> !end.isOwn() && rivals.accounted.contains(end.chain()))
                    .forEach(end -> rivals.settled.add(end.chain()));
            found.branches().stream()
                    .filter(branch -> branch.isOpen() && !continues(branch, log))
                    .forEach(branch -> rivals.open.put(branch.chains().get(0).chain(), describe(branch)));
            List<LogPoint> setAside = setAside(forks, baseline);
            if (!setAside.isEmpty()) {
                rivals.addPossibleOwnersOfTokens(found, baseline, tokens);
            }
            for (Map.Entry<String, String> doubt : found.doubts().entrySet()) {
                String name = doubt.getKey();
                String why = doubt.getValue();
                // The manifest can be read without a key. It is the only evidence in a chain of release 1.1.0 that has
                // another root key.
                Optional<LogHistory.Presence> start = manifests
                        .recordOf(name)
                        .filter(record -> record.log().equals(baseline.log())
                                && record.seq() < log.end().count())
                        .map(record ->
                                baseline.has().apply(LogPoint.of(record.seq() + 1, TreeHash.leaf(record.encode()))));
                // A known chain is in doubt only if it has new files. If those are intact, another copy of the store
                // wrote them.
                boolean isUnknown = !baseline.known().containsKey(name)
                        || (baseline.known().get(name).isOwn()
                                && !found.damaged().contains(name));
                if (isUnknown
                        && start.filter(presence -> presence == LogHistory.Presence.NO
                                        || (presence == LogHistory.Presence.ARCHIVED && lineage.isPresent()))
                                .isPresent()) {
                    rivals.open.putIfAbsent(name, why);
                } else if (lineage.isPresent() && !name.equals(copy.name())) {
                    rivals.passedOver.add("the backup chain " + name
                            + " cannot be checked, and may have keys that are not restored: " + why);
                }
            }
            if (!setAside.isEmpty()) {
                rivals.passedOver.add(warning(setAside, found.branches()));
            }
            return rivals;
        }
    }

    /** Returns the last log states of the histories that were set aside in whole or in part. */
    private static List<LogPoint> setAside(List<LogFork> forks, Baseline baseline) {
        return Stream.concat(
                        forks.stream()
                                .filter(fork -> fork.outcome().setsAside())
                                .map(fork -> new LogPoint(fork.end(), fork.head())),
                        baseline.known().values().stream()
                                .filter(end -> end.kind() == ChainEnd.Kind.SET_ASIDE)
                                .map(ChainEnd::point))
                .toList();
    }

    /**
     * Adds a settled history to the competing ones if it has changed a token that the chain to be restored lacks, or if
     * damaged files could hide such a change. A copy of the store from before that token existed can set the token's
     * history aside without any of its approvers' votes.
     */
    private void addPossibleOwnersOfTokens(HistoryReader.Found found, Baseline baseline, Set<UUID> tokens) {
        found.branches().stream()
                .filter(branch -> !branch.isOpen() && branch.relation() == Baseline.Relation.SAME)
                .map(branch -> branch.knowing(List.of()))
                .filter(branch -> branch.changes().stream()
                        .map(record -> record.event().token())
                        .anyMatch(token -> token != null && !tokens.contains(token)))
                .forEach(
                        branch -> open.put(
                                branch.chains().get(0).chain(),
                                describe(branch)
                                        + "; the other history has taken it over or set it aside, but lacks one of its tokens"));
        baseline.known().values().stream()
                .filter(end ->
                        end.kind() == ChainEnd.Kind.SET_ASIDE && found.damaged().contains(end.chain()))
                .filter(end -> end.chain().startsWith(baseline.log().toString()))
                .forEach(end -> open.putIfAbsent(
                        end.chain(),
                        "the other history has set it aside, but a damaged or missing file may hide further tokens"));
    }

    /**
     * Returns the warning about histories that were set aside in whole or in part. It names their chains, because a
     * mere copy of the store may have made that decision, and the operator may want one of them instead.
     */
    private static String warning(List<LogPoint> ends, List<Branch> branches) {
        String chains = branches.stream()
                .filter(branch -> ends.stream().anyMatch(branch::contains))
                .limit(MOST_NAMED)
                .map(branch -> ". To restore the history of " + branch.writer() + " instead, use --log "
                        + branch.chains().get(0).chain())
                .collect(Collectors.joining());
        return "this store has set another history aside, in whole or in part, and the keys that were set aside are not restored: `ferrohsm backup show` lists those that the backup place has"
                + chains;
    }

    private static Baseline baseline(ChainCopy copy, Stretch log, Optional<Lineage> lineage, List<LogFork> forks) {
        List<ChainEnd> earlier = lineage.map(Lineage::earlier).orElse(List.of());
        return new Baseline(
                copy.manifest().record().log(),
                point -> log.contains(point)
                        ? LogHistory.Presence.YES
                        : point.count() < log.start().count() ? LogHistory.Presence.ARCHIVED : LogHistory.Presence.NO,
                lineage.flatMap(Lineage::origin),
                ChainEnd.byChain(Stream.concat(
                        earlier.stream(),
                        Stream.of(new ChainEnd(copy.name(), copy.increments(), log.end(), ChainEnd.Kind.OWN)))),
                Stream.concat(
                                forks.stream().map(fork -> new LogPoint(fork.end(), fork.head())),
                                earlier.stream().filter(end -> !end.isOwn()).map(ChainEnd::point))
                        .toList(),
                forks.stream().map(LogFork::log).collect(Collectors.toSet()));
    }

    /**
     * Whether a branch only continues the audit log after the restored records. That is not another history, and
     * {@link LaterChanges} reports it.
     */
    private static boolean continues(Branch branch, Stretch log) {
        return branch.relation() == Baseline.Relation.SAME
                && branch.parts().get(0).start().count() >= log.end().count()
                && (branch.from().equals(log.end()) || !branch.isComplete());
    }

    private static String describe(Branch branch) {
        List<String> labels = branch.changes().stream()
                .flatMap(record -> record.event().text("label").stream())
                .distinct()
                .map(label -> '"' + label + '"')
                .toList();
        return "written by " + branch.writer()
                + (labels.isEmpty()
                        ? ""
                        : ", with changes of "
                                + labels.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                                + (labels.size() > MOST_NAMED ? " and " + (labels.size() - MOST_NAMED) + " more" : ""));
    }

    /**
     * Returns the audit logs that restores have replaced, which are those that other logs' lineage files name as
     * origin.
     */
    static Set<UUID> replacedLogs(Place place, Function<byte[], Optional<Lineage>> reader) throws IOException {
        Map<UUID, UUID> origins = new HashMap<>();
        for (ListedChain chain : ListedChain.all(place, "")) {
            if (!origins.containsKey(chain.first().log())) {
                ChainRecords.lineageFile(place, chain.name())
                        .flatMap(reader)
                        .filter(lineage -> lineage.chain().equals(chain.name()))
                        .flatMap(Lineage::origin)
                        .ifPresent(origin -> origins.put(chain.first().log(), origin.log()));
            }
        }
        return Set.copyOf(origins.values());
    }

    /** Returns the competing chains that are among {@code chains}, which are those that {@code --log} allows. */
    List<String> among(Collection<ListedChain> chains) {
        return open.keySet().stream()
                .filter(name -> chains.stream().anyMatch(chain -> chain.name().equals(name)))
                .toList();
    }
}
