// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;

/** Compares one anchor with the log and then sends it the checkpoints in its spool, in the background. It records when that fails and recovers. */
final class AnchorSender {
    /** The limit for one checkpoint. A round also starts no further checkpoint after this time. */
    private static final Duration SEND_LIMIT = Duration.ofSeconds(60);

    private static final Duration READ_LIMIT = Duration.ofSeconds(3);
    /** Closing a file copies all that it has gathered, perhaps in years. */
    private static final Duration CLOSE_LIMIT = Duration.ofMinutes(30);

    private static final long RETRY_MILLIS = 15_000;

    /** How often an anchor is compared while there is nothing to send. */
    private static final Duration COMPARE_EVERY = Duration.ofHours(1);

    /** A program that ends sooner does not ask a server only to compare. */
    private static final Duration FIRST_COMPARISON = Duration.ofSeconds(1);

    private final Anchor anchor;
    private final AnchorSpool spool;
    private final AnchorCheck check;
    private final AnchoredTree tree;
    private final TokenStore store;
    private final ExecutorService rounds;
    private final AnchorCalls calls;
    private volatile CompletableFuture<Optional<String>> round = CompletableFuture.completedFuture(Optional.empty());
    private volatile long nextComparison;

    AnchorSender(Anchor anchor, int capacity, AnchoredTree tree) {
        this.anchor = anchor;
        this.spool = new AnchorSpool(anchor.name(), capacity);
        this.check = new AnchorCheck(anchor.name(), tree);
        this.tree = tree;
        this.nextComparison = nanos() + FIRST_COMPARISON.toNanos();
        this.store = tree.store();
        this.rounds = AnchorCalls.singleThread("ferrohsm-spool-" + anchor.name());
        this.calls = new AnchorCalls("ferrohsm-anchor-" + anchor.name());
    }

    AnchorSpool spool() {
        return spool;
    }

    Optional<Instant> lastCompared(StoreReader tx) {
        return check.compared(tx).map(AnchorCheck.Compared::time);
    }

    /** See {@link Anchoring#requireNewest}. */
    void requireNewest() {
        String origin = tree.origin();
        List<SignedNote> recent;
        try {
            recent = calls.call(READ_LIMIT, () -> anchor.recent(origin));
        } catch (AnchorException e) {
            // An anchor that cannot be read must not stop work.
            recent = List.of();
        }
        check.requireNewest(recent);
    }

    /** Starts a round after the current one. It ends in bounded time, with the problem if there was one. */
    CompletableFuture<Optional<String>> start() {
        nextComparison = nanos() + COMPARE_EVERY.toNanos();
        return start(this::compareAndSend);
    }

    /** Closes the anchor after the current round. Only one that has a later checkpoint is, so that its successor is never empty. */
    CompletableFuture<Optional<String>> startClosing(Anchor.Boundary boundary) {
        return start(() -> {
            if (store.read(spool::state).kept().size() <= boundary.checkpoint().size()) {
                return Optional.of("it does not have the newest checkpoint");
            }
            try {
                return calls.call(CLOSE_LIMIT, () -> {
                    anchor.closeBefore(boundary);
                    return Optional.empty();
                });
            } catch (AnchorException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        });
    }

    /** A round for a program that is ending, which has no time to fetch the anchor's checkpoints first. */
    CompletableFuture<Optional<String>> startLast() {
        return start(this::send);
    }

    private CompletableFuture<Optional<String>> start(Supplier<Optional<String>> work) {
        CompletableFuture<Optional<String>> started = CompletableFuture.supplyAsync(work, rounds);
        round = started;
        return started;
    }

    /** Starts a round if there is work, unless one is running or some process has just tried. */
    void startIfDue() {
        check.followOthers();
        if (round.isDone()
                && (isPending() || nanos() - nextComparison >= 0)
                && store.read(spool::lastTry)
                        .filter(tried -> Math.abs(now() - tried) < RETRY_MILLIS)
                        .isEmpty()) {
            round = start();
        }
    }

    boolean isPending() {
        return store.read(spool::state).pending() > 0;
    }

    /** Whether the last delivery succeeded. */
    boolean isHealthy() {
        return store.read(spool::lastTry).isEmpty();
    }

    private Optional<String> compareAndSend() {
        AnchorSpool.State before = store.read(spool::state);
        Optional<List<SignedNote>> notes;
        try {
            notes = fetch(before);
        } catch (AnchorException e) {
            // A git anchor commits even while its server is away.
            return before.pending() > 0 ? send() : fail(before, e);
        }
        try {
            OptionalLong matched =
                    notes.isEmpty() ? OptionalLong.empty() : OptionalLong.of(compare(notes.get(), before));
            Optional<String> problem = send();
            if (problem.isEmpty() && !rounds.isShutdown()) {
                store.write(tx -> recordComparison(tx, before, matched));
            }
            return problem;
        } catch (AnchorException e) {
            return fail(before, e);
        }
    }

    private Optional<String> fail(AnchorSpool.State before, AnchorException failure) {
        String problem = String.valueOf(failure.getMessage());
        if (!rounds.isShutdown()) {
            store.write(tx -> recordFailure(tx, before, problem));
        }
        return Optional.of(problem);
    }

    private Optional<List<SignedNote>> fetch(AnchorSpool.State state) throws AnchorException {
        String origin = tree.origin();
        long from = store.read(check::compared)
                .map(AnchorCheck.Compared::size)
                .filter(size -> size > 0)
                .orElse(state.kept().size());
        return calls.call(SEND_LIMIT, () -> anchor.fetch(origin, from));
    }

    /** Returns the size of the largest checkpoint that matches. */
    private long compare(List<SignedNote> notes, AnchorSpool.State state) throws AnchorException {
        long kept = state.kept().size();
        if (notes.isEmpty() && kept > 0) {
            store.write(tx -> {
                spool.lost(tx);
                check.forgetCompared(tx);
                return true;
            });
            throw new AnchorException(
                    "it has lost its checkpoints, of up to " + kept
                            + " records: find out who emptied or replaced it. The next delivery fills it again",
                    null);
        }
        return check.requireMatch(notes);
    }

    /** A new anchor has nothing to compare, and agrees with the log once it has taken a checkpoint. */
    private boolean recordComparison(StoreWriter tx, AnchorSpool.State before, OptionalLong matched) {
        boolean hasTaken = spool.state(tx).kept().size() > before.kept().size();
        boolean isNew = matched.isPresent() && before.kept().size() == 0;
        boolean agrees = matched.orElse(0) > 0 || (hasTaken && (isNew || anchor.checksConsistency()));
        if (agrees) {
            check.saveCompared(tx, matched.orElse(0));
        }
        return agrees;
    }

    private Optional<String> send() {
        long start = nanos();
        while (!rounds.isShutdown() && nanos() - start < SEND_LIMIT.toNanos()) {
            AnchorSpool.State state = store.read(spool::state);
            if (state.pending() <= 0) {
                break;
            }
            try {
                sendNext(state);
            } catch (AnchorException | RuntimeException e) {
                String problem = String.valueOf(e.getMessage());
                if (!rounds.isShutdown() && store.write(tx -> recordFailure(tx, state, problem))) {
                    return Optional.of(problem);
                }
            }
        }
        return Optional.empty();
    }

    /** Delivered now, a checkpoint from before yesterday would look timely, and hide the outage from an auditor. */
    private boolean isStale(SignedNote note) {
        return note.claimedTime(List.of())
                .filter(signed -> Tally.day(signed.toEpochMilli()) < Tally.day(now()) - 1)
                .isPresent();
    }

    private void sendNext(AnchorSpool.State state) throws AnchorException {
        long number = store.read(tx -> spool.firstFresh(tx, state, this::isStale));
        SignedNote note = store.read(tx -> spool.note(tx, number)).orElse(null);
        Checkpoint checkpoint =
                note == null ? null : tree.verified(note, tree.keys()).orElse(null);
        // A forged note would stay in the anchor for ever, and one of pruned records cannot be proven any more.
        if (note == null || checkpoint == null || checkpoint.size() < store.read(Segments::first)) {
            store.write(tx -> spool.drop(tx, state.first()));
            return;
        }
        Frontier kept = tree.at(checkpoint.size(), state.kept());
        calls.call(SEND_LIMIT, () -> {
            anchor.keep(new AnchoredTree.Delivery(tree, note, checkpoint, state.kept(), check::requireMatch));
            return true;
        });
        store.write(tx -> {
            if (spool.state(tx).awaySince() != 0) {
                tree.log().append(tx, event(AuditAction.ANCHOR_BACK).build());
            }
            spool.kept(tx, number, kept);
            return true;
        });
    }

    /** Returns false if another process has got through to the anchor in the meantime. */
    private boolean recordFailure(StoreWriter tx, AnchorSpool.State before, String problem) {
        if (spool.state(tx).kept().size() > before.kept().size()) {
            return false;
        }
        if (spool.failed(tx, now())) {
            tree.log()
                    .append(
                            tx,
                            event(AuditAction.ANCHOR_AWAY)
                                    .detail("reason", problem)
                                    .failed(Fault.FUNCTION_FAILED)
                                    .build());
        }
        return true;
    }

    private AuditEvent.Builder event(AuditAction action) {
        return AuditEvent.of(action).detail("anchor", spool.name());
    }

    private long nanos() {
        return tree.settings().nanos().getAsLong();
    }

    private long now() {
        return tree.settings().clock().millis();
    }

    /** Abandons the current round, and notes that, so that the next program does not wait for this anchor. */
    void close() {
        boolean unfinished = !round.isDone();
        rounds.shutdown();
        calls.close();
        try {
            if (unfinished && isPending()) {
                store.write(tx -> {
                    spool.tried(tx, now());
                    return true;
                });
            }
        } catch (StoreException | HsmException e) {
            // Only a hint is lost: the checkpoints stay in the spool.
        }
    }
}
