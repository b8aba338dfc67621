// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.resume;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.log.TokenSummary;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.Impact;
import org.ferrohsm.core.backup.history.Trace;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.backup.restore.Branch;
import org.ferrohsm.core.backup.restore.ChainStates;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.Sides;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;

/** One other history with its rows, and the rows of the last state that both have had. */
final class Comparison {
    final Optional<Branch> branch;
    final List<Trace> unknown;

    /** The further histories on which a person has to decide. */
    final List<Branch> thirds;

    private final ResumeParts parts;
    private final LogHistory history;
    private final List<AuditRecord> theirs;
    private final List<String> obstacles = new ArrayList<>();
    private Optional<TokenStore> theirRows = Optional.empty();
    private Optional<TokenStore> baseRows = Optional.empty();
    private Optional<String> whyUnread = Optional.empty();
    private List<Branch> included = List.of();
    private boolean mayMissRemovals;
    private boolean mayUndoRemovals;

    /** Of several {@code open} histories, it compares one that no other has taken. */
    Comparison(ResumeParts parts, List<Branch> open, List<Trace> unknown) {
        this.parts = parts;
        this.history = parts.anchoring().history();
        this.branch = open.stream().max(EarlierMerges.ORDER);
        this.thirds =
                open.stream().filter(each -> !branch.equals(Optional.of(each))).toList();
        this.unknown = unknown;
        this.theirs = branch.map(Branch::changes).orElse(List.of());
        if (!unknown.isEmpty()) {
            obstacles.add("records that no place has, which may have suspended or destroyed keys, or ended rights");
        }
        if (theirs.stream().anyMatch(record -> record.event().is(AuditAction.SEAL_CHANGE))) {
            obstacles.add("its change of the seals or the root key, which has to be repeated");
        }
        branch.ifPresent(this::read);
    }

    private void read(Branch other) {
        if (other.relation() == Baseline.Relation.REPLACEMENT) {
            obstacles.add("anything of the store that has replaced this one");
            return;
        }
        ChainStates states = parts.watch().states(other);
        EarlierMerges merges;
        try {
            ChainStates.State state = states.at(other.chains().get(0));
            if (state.rows()
                    .write(tx -> tx.tokens().stream()
                            .anyMatch(row ->
                                    differs(tx, row, state.logged().getOrDefault(row.id(), TokenSummary.NONE))))) {
                throw Fault.DATA_INVALID.because("its rows are not what its audit log says");
            }
            theirRows = Optional.of(state.rows());
            merges = new EarlierMerges(other, state, thirds);
        } catch (HsmException e) {
            if (e.fault() != Fault.DATA_INVALID) {
                throw e;
            }
            whyUnread = Optional.ofNullable(e.getMessage());
            obstacles.add("its keys and rights, because its chain is damaged or does not open");
            return;
        }
        included = merges.takenWhole();
        // With the fork as the base, a row that the other history has taken from this one and then removed would stay.
        Optional<LogPoint> taken = merges.lastOwnState(history).filter(any -> merges.hasDroppedNothing());
        LogPoint shared = taken.orElse(other.since());
        boolean isOwn = taken.isPresent() || isFirstFork(other);
        // A file rarely ends exactly at the shared state.
        baseRows = states.before(
                        other.log(), shared.count(), point -> point.equals(shared) || (isOwn && isLike(point, shared)))
                .map(ChainStates.State::rows);
        mayMissRemovals =
                merges.mayHaveTakenMore(end -> taken.isPresent() && history.has(end) == LogHistory.Presence.YES)
                        && mayHaveAddedAfter(taken.orElse(ownStart(other)));
        mayUndoRemovals = mayMissRemovals || mayHaveTakenAndRemoved();
        if (mayMissRemovals) {
            obstacles.add("its removals of any keys, people and rights that both histories have got since the fork");
        }
    }

    private boolean differs(StoreWriter tx, TokenRow token, TokenSummary logged) {
        try {
            parts.coverage().removeUncovered(tx, token.id());
            return parts.coverage().compare(tx, token, logged).isPresent();
        } catch (HsmException damaged) {
            return true;
        }
    }

    /** Why the other history's rows could not be read. */
    Optional<String> whyUnread() {
        return whyUnread;
    }

    /** Whether no key or right has changed between two states of this log. */
    private boolean isLike(LogPoint earlier, LogPoint later) {
        return parts.store()
                .read(tx -> changesAfter(tx, earlier))
                .filter(changes -> changes.stream()
                        .noneMatch(record -> record.seq() < later.count()
                                && Impact.of(record.event()).isLasting()))
                .isPresent();
    }

    /**
     * Whether this store may have added a row after that point. Suspensions and ends of credentials do not count, because they add
     * nothing, and people may need them while they decide.
     */
    private boolean mayHaveAddedAfter(LogPoint point) {
        return parts.store()
                .read(tx -> changesAfter(tx, point))
                .map(changes -> changes.stream().anyMatch(record -> Impact.of(record.event()) == Impact.CHANGE))
                .orElse(true);
    }

    /** Whether this store may have resumed and ended some access since the fork. Pruned records can hide both. */
    private boolean mayHaveTakenAndRemoved() {
        return parts.store()
                .read(this::ours)
                .map(ours -> ours.stream().map(AuditRecord::event).toList())
                .map(events -> events.stream().anyMatch(event -> event.is(AuditAction.RESUME))
                        && events.stream().anyMatch(Impact::mayEndAccess))
                .orElse(true);
    }

    private static boolean isFirstFork(Branch other) {
        return other.relation() == Baseline.Relation.SAME && other.since().equals(other.from());
    }

    /** Empty if this log does not have all records after the point. */
    private Optional<List<AuditRecord>> changesAfter(StoreReader tx, LogPoint point) {
        List<AuditRecord> changes = new ArrayList<>();
        return history.readAfter(tx, point, record -> {
                    if (Impact.of(record.event()).isChange()) {
                        changes.add(record);
                    }
                })
                ? Optional.of(changes)
                : Optional.empty();
    }

    /** The changes that only this history has; empty if they are not known. */
    Optional<List<AuditRecord>> ours(StoreReader tx) {
        return branch.filter(other -> other.relation() != Baseline.Relation.REPLACEMENT)
                .flatMap(other -> changesAfter(tx, ownStart(other)));
    }

    /** Where the records begin that only this log has. */
    private static LogPoint ownStart(Branch other) {
        return other.relation() == Baseline.Relation.SAME ? other.from() : LogPoint.START;
    }

    List<AuditRecord> theirs() {
        return theirs;
    }

    /** What cannot be taken, whichever token it concerns. */
    List<String> obstacles() {
        return obstacles;
    }

    /** Whether both histories may have got a row after the base. If the other has removed it again, the merge keeps it. */
    boolean mayMissRemovals() {
        return mayMissRemovals;
    }

    /** Whether this store may have had a row of the other history, and removed it. To the merge, that row looks new. */
    boolean mayUndoRemovals() {
        return mayUndoRemovals;
    }

    /** Whether no chain has the state on which people have decided before. A key that they have set aside would look new. */
    boolean lacksDecidedState() {
        return baseRows.isEmpty()
                && branch.filter(other -> !other.isUndecided()).isPresent();
    }

    /** The further histories that come with this one if it is taken whole. */
    List<Branch> included() {
        return included;
    }

    boolean canBeTaken() {
        return theirRows.isPresent();
    }

    /** Whether {@link #theirs} has every change. */
    boolean isComplete() {
        return unknown.isEmpty() && branch.filter(Branch::isComplete).isPresent();
    }

    /** Whether {@link #theirs} has only changes from after the fork, and all of them. */
    boolean showsFork() {
        return isComplete() && branch.orElseThrow().since().count() > 0;
    }

    boolean isUnderOwnRoot() {
        return branch.filter(Branch::isUnderOwnRoot).isPresent();
    }

    /** It stays the same while a copy goes on using keys, so that an approval stays good. */
    String id() {
        Stream<String> changes = theirs.stream()
                .filter(ChangeList::isShown)
                .map(record -> HexFormat.of().formatHex(record.encode()));
        Stream<String> points = Stream.concat(
                        branch.map(other -> other.isComplete() ? other.since() : other.end()).stream(),
                        unknown.stream().limit(1).map(Trace::point))
                .map(LogPoint::hash);
        MessageDigest digest = HostJce.sha256();
        Stream.concat(changes, points).forEach(part -> digest.update(part.getBytes(UTF_8)));
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Gives {@code work} a plan for each token of either history, and the other's rows. Both are good only until it returns. */
    <T> T plan(StoreReader tx, boolean takes, BiFunction<List<TokenPlan>, Optional<StoreReader>, T> work) {
        return reading(
                theirRows,
                other -> reading(baseRows, base -> {
                    // Without a chain from before the fork, a token that this history has left alone is its own base.
                    Optional<List<AuditRecord>> ours = base.isEmpty()
                                    && branch.filter(Comparison::isFirstFork).isPresent()
                            ? ours(tx)
                            : Optional.empty();
                    Map<UUID, TokenRow> tokens = new LinkedHashMap<>();
                    Stream.concat(Stream.of(tx), other.stream())
                            .flatMap(side -> side.tokens().stream())
                            .forEach(row -> tokens.putIfAbsent(row.id(), row));
                    return work.apply(
                            tokens.values().stream()
                                    .map(row -> new TokenPlan(
                                            parts,
                                            this,
                                            tx,
                                            row,
                                            other.map(rows -> new Sides(
                                                    row.id(),
                                                    tx,
                                                    rows,
                                                    base.or(() -> ours.filter(changes -> isUntouched(row.id(), changes))
                                                            .map(any -> tx)))),
                                            takes))
                                    .toList(),
                            other);
                }));
    }

    private static boolean isUntouched(UUID token, List<AuditRecord> changes) {
        return changes.stream()
                .map(AuditRecord::event)
                .noneMatch(
                        event -> token.equals(event.token()) && Impact.of(event).isLasting());
    }

    private static <T> T reading(Optional<TokenStore> rows, Function<Optional<StoreReader>, T> work) {
        return rows.isPresent() ? rows.get().read(tx -> work.apply(Optional.of(tx))) : work.apply(Optional.empty());
    }
}
