// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.audit.log.AnchorPlan.Comparing;
import org.ferrohsm.audit.log.AnchorPlan.Comparison;
import org.ferrohsm.audit.log.AnchorPlan.Resting;
import org.ferrohsm.audit.log.AnchorPlan.Sending;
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
import org.jspecify.annotations.Nullable;

/**
 * Compares one anchor with the log and then sends it the checkpoints in its spool, by doing what an {@link AnchorPlan} says. It records
 * when that fails and recovers.
 *
 * <p>The spool is rows that the database's administrator can write. So a round ends by what the anchor itself has returned or taken, and
 * sends it the newest checkpoint if it lacks that.
 */
public final class AnchorSender {
    /** The limit for fetching the anchor's checkpoints, or for sending it one. */
    private static final Duration SEND_LIMIT = Duration.ofSeconds(60);

    private static final Duration READ_LIMIT = Duration.ofSeconds(3);
    /** Closing a file copies all that it has gathered, perhaps in years. */
    private static final Duration CLOSE_LIMIT = Duration.ofMinutes(30);

    /** How often an anchor is compared while there is nothing to send. */
    private static final Duration COMPARE_EVERY = Duration.ofHours(1);

    /** A program that ends sooner does not ask a server only to compare. */
    private static final Duration FIRST_COMPARISON = Duration.ofSeconds(1);

    /** How soon a round follows a new checkpoint even if the spool does not show it. */
    private static final Duration DUE_WITHIN = Duration.ofMinutes(2);

    private record View(AnchorSpool.State spooled, AnchorPlan plan) {}

    private final Anchor anchor;
    private final AnchorSpool spool;
    private final AnchorCheck check;
    private final AnchoredTree tree;
    private final TokenStore store;
    private final ExecutorService rounds;
    private final AnchorCalls calls;
    private final FailureLog failures;
    private final String delivering;
    private final String comparing;
    private volatile CompletableFuture<Optional<String>> round = CompletableFuture.completedFuture(Optional.empty());
    private volatile long nextComparison;
    private volatile AnchorPlan.State state = Resting.WELL;

    /** The size of the largest checkpoint that the anchor has returned to this process, or taken from it. */
    private volatile long reached;

    /** The newest checkpoint that this process has made or must deliver. Its transaction may have been rolled back. */
    private volatile @Nullable SignedNote owed;

    AnchorSender(Anchor anchor, int capacity, AnchoredTree tree) {
        this.anchor = anchor;
        this.spool = new AnchorSpool(anchor.name(), capacity);
        this.check = new AnchorCheck(anchor.name(), tree);
        this.tree = tree;
        this.nextComparison = nanos() + FIRST_COMPARISON.toNanos();
        this.store = tree.store();
        this.rounds = AnchorCalls.singleThread("ferrohsm-spool-" + anchor.name());
        this.calls = new AnchorCalls("ferrohsm-anchor-" + anchor.name());
        this.failures = tree.settings().failures();
        this.delivering = "the anchor " + anchor.name();
        this.comparing = "the comparison with the anchor " + anchor.name();
    }

    AnchorSpool spool() {
        return spool;
    }

    long reached() {
        return reached;
    }

    /** Has a round make sure that the anchor gets this checkpoint. */
    void owe(SignedNote checkpoint) {
        owed = checkpoint;
        long due = nanos() + DUE_WITHIN.toNanos();
        if (due - nextComparison < 0) {
            nextComparison = due;
        }
    }

    Optional<Instant> lastCompared(StoreReader tx) {
        return check.compared(tx).map(AnchorCheck.Compared::time);
    }

    /** See {@link Anchoring#compareNewest}. */
    void compareNewest() {
        String origin = tree.origin();
        List<SignedNote> recent;
        try {
            recent = calls.call(READ_LIMIT, () -> anchor.recent(origin));
        } catch (AnchorException e) {
            // An anchor that cannot be read must not stop work.
            if (UnexpectedFailure.in(e).isPresent()) {
                report(comparing, e);
            }
            recent = List.of();
        }
        check.compareNewest(recent);
    }

    /** Starts a round after the current one. It ends in bounded time, with the problem if there was one. */
    CompletableFuture<Optional<String>> start() {
        scheduleComparison();
        return start(() -> runRound(new Comparing()));
    }

    private void scheduleComparison() {
        nextComparison = nanos() + COMPARE_EVERY.toNanos();
    }

    /** Closes the anchor after the current round. Only one that has a later checkpoint is, so that its successor is never empty. */
    CompletableFuture<Optional<String>> startClosing(Anchor.Boundary boundary) {
        return start(() -> {
            if (reached <= boundary.checkpoint().size()) {
                return Optional.of("it does not have the newest checkpoint");
            }
            String closing = "closing the anchor " + anchor.name();
            try {
                return calls.call(CLOSE_LIMIT, () -> {
                    anchor.closeBefore(boundary);
                    failures.succeeded(closing);
                    return Optional.empty();
                });
            } catch (AnchorException e) {
                return Optional.of(report(closing, e));
            }
        });
    }

    /** A round for a program that is ending, which has no time to fetch the anchor's checkpoints first. */
    CompletableFuture<Optional<String>> startLast() {
        return start(() -> runRound(new Sending(nanos(), Optional.empty())));
    }

    private CompletableFuture<Optional<String>> start(Supplier<Optional<String>> work) {
        CompletableFuture<Optional<String>> started = CompletableFuture.supplyAsync(work, rounds);
        round = started;
        return started;
    }

    /** Starts a round if there is work, unless one is running or some process has just tried. */
    void startIfDue() {
        check.followOthers();
        if (round.isDone() && view(Resting.WELL).plan.action() == AnchorAction.BEGIN_ROUND) {
            round = start();
        }
    }

    /** Waits for the current round, which reports its own failures. */
    void awaitRound() {
        round.exceptionally(reported -> Optional.empty()).join();
    }

    boolean isPending() {
        return store.read(spool::state).pending() > 0;
    }

    /** Whether the last delivery succeeded. */
    boolean isHealthy() {
        return store.read(spool::lastTry).isEmpty();
    }

    private Optional<String> runRound(AnchorPlan.State first) {
        state = first;
        while (true) {
            step();
            if (state instanceof Resting ended) {
                return ended.problem();
            }
        }
    }

    /**
     * Does the next action, and returns it. Only one thread may call it: that of the rounds, or any other if no round is started. A call
     * to the anchor has a thread for its time limit, and the step waits for it.
     */
    public AnchorAction step() {
        AnchorPlan.State before = state;
        // An exception ends the round.
        state = Resting.WELL;
        if (before instanceof Sending && rounds.isShutdown()) {
            return AnchorAction.END_ROUND;
        }
        try {
            if (before instanceof Resting) {
                check.followOthers();
            }
            View view = view(before);
            AnchorAction action = view.plan.action();
            state = perform(action, before, view.spooled);
            return action;
        } catch (RuntimeException | Error e) {
            report(delivering, e);
            throw e;
        }
    }

    private View view(AnchorPlan.State current) {
        return store.read(tx -> {
            AnchorSpool.State spooled = spool.state(tx);
            return new View(
                    spooled,
                    new AnchorPlan(current, spooled.pending(), spool.lastTry(tx), nextComparison, now(), nanos()));
        });
    }

    /** Returns the state after {@code action}. */
    private AnchorPlan.State perform(AnchorAction action, AnchorPlan.State before, AnchorSpool.State spooled) {
        return switch (action) {
            case IDLE, BACK_OFF -> before;
            case BEGIN_ROUND -> {
                scheduleComparison();
                yield new Comparing();
            }
            case COMPARE -> fetchAndCompare(withoutFalseClaim(spooled));
            case SEND_CHECKPOINT -> send(before, spooled);
            case RECORD_COMPARISON -> conclude(((Sending) before).comparison().orElseThrow(), spooled);
            case END_ROUND -> Resting.WELL;
        };
    }

    /** No anchor has got more records from this store than its log has. */
    private AnchorSpool.State withoutFalseClaim(AnchorSpool.State spooled) {
        return spooled.kept().size() <= tree.size()
                ? spooled
                : store.write(tx -> {
                    spool.lost(tx);
                    return spool.state(tx);
                });
    }

    private AnchorPlan.State conclude(Comparison comparison, AnchorSpool.State spooled) {
        try {
            Optional<SignedNote> missing = missing(comparison);
            if (missing.isPresent()) {
                Checkpoint checkpoint =
                        tree.verified(missing.get(), tree.keys()).orElseThrow();
                send(
                        missing.get(),
                        checkpoint,
                        tree.at(checkpoint.size(), spooled.kept()),
                        spooled.first() - 1,
                        spooled);
            }
        } catch (AnchorException e) {
            return fail(spooled, report(delivering, e));
        }
        store.write(tx -> recordComparison(tx, comparison));
        return Resting.WELL;
    }

    /** The newest checkpoint, if the anchor has not shown that it has it. One that hands nothing out gets only what this process owes it. */
    private Optional<SignedNote> missing(Comparison comparison) {
        String origin = tree.origin();
        Optional<SignedNote> stored =
                comparison.matched().isPresent() ? store.read(Checkpoints::stored) : Optional.empty();
        return Stream.concat(stored.stream(), Stream.ofNullable(owed))
                .filter(note -> note.claimedSize(origin) > reached
                        && tree.compare(List.of(note)).matched() > reached)
                .max(Comparator.comparingLong(note -> note.claimedSize(origin)));
    }

    private AnchorPlan.State fetchAndCompare(AnchorSpool.State before) {
        Optional<List<SignedNote>> notes;
        try {
            notes = fetch(before);
        } catch (AnchorException e) {
            String problem = report(comparing, e);
            // A git anchor commits even while its server is away.
            return before.pending() > 0 ? new Sending(nanos(), Optional.empty()) : fail(before, problem);
        }
        try {
            OptionalLong matched =
                    notes.isEmpty() ? OptionalLong.empty() : OptionalLong.of(compare(notes.get(), before));
            reached = matched.orElse(reached);
            failures.succeeded(comparing);
            return new Sending(nanos(), Optional.of(new Comparison(before.kept().size(), matched)));
        } catch (AnchorException e) {
            return fail(before, report(comparing, e));
        }
    }

    private Resting fail(AnchorSpool.State before, String problem) {
        if (!rounds.isShutdown()) {
            store.write(tx -> recordFailure(tx, before, problem));
        }
        return new Resting(Optional.of(problem));
    }

    /** Writes a failure to the failure log, unless {@link #close} may have caused it, and returns what users may be told. */
    private String report(String work, Throwable failure) {
        String text = rounds.isShutdown() ? UnexpectedFailure.describe(failure) : failures.failed(work, failure);
        // The anchor or AnchorCalls has written that message for users.
        return failure instanceof AnchorException ? String.valueOf(failure.getMessage()) : text;
    }

    private Optional<List<SignedNote>> fetch(AnchorSpool.State spooled) throws AnchorException {
        String origin = tree.origin();
        long from = store.read(check::compared)
                .map(AnchorCheck.Compared::size)
                .filter(size -> size > 0)
                .orElse(spooled.kept().size());
        return calls.call(SEND_LIMIT, () -> anchor.fetch(origin, from));
    }

    /** Returns the size of the largest checkpoint that matches. */
    private long compare(List<SignedNote> notes, AnchorSpool.State spooled) throws AnchorException {
        long kept = spooled.kept().size();
        if (notes.isEmpty() && kept > 0) {
            reached = 0;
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
        long matched = check.requireMatch(notes);
        if (!notes.isEmpty() && notes.get(notes.size() - 1).claimedSize(tree.origin()) > matched) {
            check.requireProved(notes.get(notes.size() - 1), spooled.kept());
        }
        return matched;
    }

    private boolean recordComparison(StoreWriter tx, Comparison comparison) {
        boolean agrees = comparison.agrees(reached, anchor.checksConsistency());
        if (agrees) {
            check.saveCompared(tx, comparison.matched().orElse(0), reached);
        }
        return agrees;
    }

    private AnchorPlan.State send(AnchorPlan.State sending, AnchorSpool.State before) {
        try {
            sendNext(before);
        } catch (AnchorException | RuntimeException e) {
            String problem = report(delivering, e);
            if (!rounds.isShutdown() && store.write(tx -> recordFailure(tx, before, problem))) {
                return new Resting(Optional.of(problem));
            }
        }
        return sending;
    }

    /** Delivered now, a checkpoint from before yesterday would look timely, and hide the outage from an auditor. */
    private boolean isStale(SignedNote note) {
        return note.claimedTime(List.of())
                .filter(signed -> Tally.day(signed.toEpochMilli()) < Tally.day(now()) - 1)
                .isPresent();
    }

    private void sendNext(AnchorSpool.State spooled) throws AnchorException {
        long number = store.read(tx -> spool.firstFresh(tx, spooled, this::isStale));
        SignedNote note = store.read(tx -> spool.note(tx, number)).orElse(null);
        Checkpoint checkpoint =
                note == null ? null : tree.verified(note, tree.keys()).orElse(null);
        Optional<Frontier> kept =
                Optional.ofNullable(checkpoint).flatMap(genuine -> tree.find(genuine.size(), spooled.kept()));
        // A forged note would stay in the anchor for ever, and one of missing records cannot be proven any more.
        if (note == null || checkpoint == null || kept.isEmpty()) {
            store.write(tx -> spool.drop(tx, spooled.first()));
            return;
        }
        send(note, checkpoint, kept.get(), number, spooled);
    }

    /** Delivers a checkpoint with the tree {@code kept}. It takes the place of those in the spool up to {@code number}. */
    private void send(SignedNote note, Checkpoint checkpoint, Frontier kept, long number, AnchorSpool.State spooled)
            throws AnchorException {
        tree.log().observer.beforeAnchoring(checkpoint.size());
        calls.call(SEND_LIMIT, () -> {
            anchor.keep(new AnchoredTree.Delivery(tree, note, checkpoint, spooled.kept(), check::requireMatch));
            return true;
        });
        reached = Math.max(reached, checkpoint.size());
        store.write(tx -> {
            if (spool.state(tx).awaySince() != 0) {
                tree.log().append(tx, event(AuditAction.ANCHOR_BACK).build());
            }
            spool.kept(tx, number, kept);
            return true;
        });
        failures.succeeded(delivering);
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
            failures.failed("recording the state of " + delivering, e);
        }
    }
}
