// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * Compares the anchors with the log, and sends them its checkpoints. Each has its own spool and threads, so none can delay another, or an operation. Several
 * processes may do this at once, because an anchor accepts a checkpoint twice.
 */
public final class Anchoring implements Checkpoints.Listener, AutoCloseable {
    /** How an anchor that cannot be reached is treated. */
    public enum WhenAway {
        /** Work goes on; when the spool is full the oldest checkpoint in it makes room. */
        CONTINUE,
        /** When the spool is full keys can no longer be used, nor anything be changed. */
        STOP
    }

    /**
     * An anchor's status.
     *
     * @param name the anchor
     * @param pending how many checkpoints it does not have yet
     * @param dropped how many it never got, a later one having taken their place
     * @param keptSize how many records the newest checkpoint that it has covers, as far as this store knows
     * @param awaySince since when it cannot be reached, in milliseconds since 1970; 0 if it can
     * @param problem what was wrong just now, null if nothing was
     */
    public record Status(
            String name,
            long pending,
            long dropped,
            long keptSize,
            long awaySince,
            @Nullable String problem) {}

    /** How long a program that ends waits for healthy anchors. Without it, short programs would never deliver anything. */
    private static final long GRACE_MILLIS = 500;

    private static final Duration LONGEST_STALL = Duration.ofMinutes(1);

    /** For how long checkpoints have failed, in monotonic nanoseconds. {@code last} is the time of the last failure, if that counts. */
    private record Stall(long lasted, OptionalLong last, String reason) {
        static final Stall NONE = new Stall(0, OptionalLong.empty(), "");

        Stall after(OptionalLong now, String why) {
            return new Stall(
                    lasted + (now.isPresent() && last.isPresent() ? now.getAsLong() - last.getAsLong() : 0), now, why);
        }
    }

    private final AnchoredTree tree;
    private final List<AnchorSender> senders;
    private final List<AnchorSpool> spools;
    private final WhenAway whenAway;
    private volatile Stall stall = Stall.NONE;

    /** For {@code log} in {@code store}; all stay the caller's. */
    public Anchoring(
            TokenStore store,
            AuditLog log,
            AuditSettings settings,
            Engines engines,
            List<Anchor> anchors,
            int capacity,
            WhenAway whenAway) {
        this.tree = new AnchoredTree(store, log, settings, engines);
        this.senders = anchors.stream()
                .map(anchor -> new AnchorSender(anchor, capacity, tree))
                .toList();
        this.spools = senders.stream().map(AnchorSender::spool).toList();
        this.whenAway = whenAway;
        if (!anchors.isEmpty()) {
            log.admitBy(this::admit);
        }
    }

    @Override
    public void made(StoreWriter tx, SignedNote checkpoint) {
        spools.forEach(spool -> spool.add(tx, checkpoint));
        senders.forEach(sender -> sender.owe(checkpoint));
    }

    /** Fails if the log or an anchor has stopped the use of keys. */
    public void requireRunning(StoreReader tx) {
        tree.log().requireRunning(tx);
        admit(tx);
    }

    /** The same in a transaction of its own. */
    public void requireRunning() {
        tree.store().read(tx -> {
            requireRunning(tx);
            return true;
        });
    }

    /**
     * Says that a checkpoint was due, and could not be made. If that lasts, nothing new is begun, because no anchor would show that it was undone.
     * An outage of the store does not count, since it adds no records. Nor does a full disk, whose remedy needs some.
     */
    public void checkpointFailed(Throwable failure) {
        boolean isFull = failure instanceof HsmException known && known.fault() == Fault.DEVICE_MEMORY;
        boolean counts = !senders.isEmpty() && !isFull && isStoreThere();
        stall = stall.after(
                counts ? OptionalLong.of(tree.settings().nanos().getAsLong()) : OptionalLong.empty(),
                UnexpectedFailure.describe(failure));
    }

    /** Says that the log has the checkpoints that are due. */
    public void checkpointsWork() {
        stall = Stall.NONE;
    }

    private boolean isStoreThere() {
        try {
            return tree.store().read(AuditHead.ENTRY::exists);
        } catch (StoreException | HsmException e) {
            return false;
        }
    }

    private void admit(StoreReader tx) {
        Stall stalled = stall;
        if (stalled.lasted >= LONGEST_STALL.toNanos()) {
            throw Fault.DEVICE_ERROR.because("the audit log's anchors get no checkpoints (" + stalled.reason
                    + "): follow docs/runbooks/damaged-store.md");
        }
        for (AnchorSpool spool : spools) {
            if (whenAway == WhenAway.STOP && spool.isFull(tx)) {
                throw Fault.DEVICE_ERROR.because("the audit log's anchor " + spool.name()
                        + " cannot be reached, and the configuration's audit.anchor.when-away says to stop:"
                        + " see `ferrohsm audit anchor`");
            }
        }
    }

    /** Stops the use of keys if an anchor is known to contradict the log. No server is asked. */
    public void compareNewest() {
        senders.forEach(AnchorSender::compareNewest);
    }

    public LogHistory history() {
        return new LogHistory(tree);
    }

    /** With new keys, no checkpoint that an anchor has would be genuine any more, and so none could contradict the log. */
    @Override
    public void beforeNewKeys() {
        if (!senders.isEmpty() && tree.hasHadKeys() && tree.keys().isEmpty()) {
            throw Fault.DEVICE_ERROR.because(
                    "the keys that sign the audit log's checkpoints have been removed from the store, so its anchors cannot be compared. "
                            + "Destroyed keys and spent approvals may be back: follow docs/runbooks/damaged-store.md");
        }
    }

    /** Until when an anchor was last found to have the log's records, by any process. It is not contacted. */
    public Optional<Instant> lastCompared(String anchor) {
        return sender(anchor).flatMap(sender -> read(sender::lastCompared));
    }

    private Optional<AnchorSender> sender(String anchor) {
        return senders.stream()
                .filter(sender -> sender.spool().name().equals(anchor))
                .findFirst();
    }

    /** Fails with FUNCTION_FAILED unless every anchor has a checkpoint of at least {@code size} records. */
    void requireAnchored(long size) {
        if (senders.stream().anyMatch(sender -> sender.reached() < size)) {
            // Another process may have made and delivered that checkpoint.
            read(Checkpoints::stored).ifPresent(newest -> senders.forEach(sender -> sender.owe(newest)));
            deliver();
        }
        for (AnchorSender sender : senders) {
            // The store's own word does not count, because whoever writes to it could have records deleted that no
            // anchor has.
            if (sender.reached() < size) {
                throw Fault.FUNCTION_FAILED.because(
                        "anchor " + sender.spool().name()
                                + " does not have the latest checkpoint, so no record was deleted: see `ferrohsm audit anchor`");
            }
        }
    }

    /** The stored status of each anchor. None is contacted. */
    public List<Status> statuses() {
        return spools.stream().map(spool -> status(spool, null)).toList();
    }

    private Status status(AnchorSpool spool, @Nullable String problem) {
        AnchorSpool.State state = read(spool::state);
        return new Status(
                spool.name(), state.pending(), state.dropped(), state.kept().size(), state.awaySince(), problem);
    }

    /** Whether an anchor does not have every checkpoint. */
    public boolean isPending() {
        return !spools.isEmpty()
                && read(tx -> spools.stream().anyMatch(spool -> spool.state(tx).pending() > 0));
    }

    /** The senders, in the anchors' order, for a caller who steps them in place of {@link #deliverInBackground}. */
    public List<AnchorSender> senders() {
        return senders;
    }

    /** Starts the comparisons and deliveries that are due, without waiting for any anchor. */
    public void deliverInBackground() {
        senders.forEach(AnchorSender::startIfDue);
    }

    /** Does what {@link #deliverInBackground} starts, and waits for it. */
    public void deliverDue() {
        deliverInBackground();
        senders.forEach(AnchorSender::awaitRound);
    }

    /**
     * Makes sure that every anchor gets {@code newest}, even one that was configured after it was made, and returns the status of each. An
     * anchor that does not have it afterwards has a problem. Pending checkpoints alone are none: a busy store may have made more since.
     */
    public List<Status> deliver(SignedNote newest) {
        long size = newest.claimedSize(tree.origin());
        senders.forEach(sender -> sender.owe(newest));
        try {
            tree.store().write(tx -> {
                spools.stream()
                        .filter(spool -> spool.state(tx).pending() == 0
                                && spool.state(tx).kept().size() < size)
                        .forEach(spool -> spool.add(tx, newest));
                return true;
            });
        } catch (StoreException e) {
            throw AuditFaults.of(e);
        }
        return deliver().stream()
                .map(status -> status.problem == null
                                && sender(status.name)
                                        .filter(sender -> sender.reached() < size)
                                        .isPresent()
                        ? new Status(
                                status.name,
                                status.pending,
                                status.dropped,
                                status.keptSize,
                                status.awaySince,
                                "the newest checkpoint was not sent, because it is not valid: run `ferrohsm audit verify`")
                        : status)
                .toList();
    }

    /** Compares all anchors at once and sends them their pending checkpoints, waits for them, and returns the status of each. */
    public List<Status> deliver() {
        List<CompletableFuture<Optional<String>>> rounds =
                senders.stream().map(AnchorSender::start).toList();
        List<Status> all = new ArrayList<>();
        for (int i = 0; i < spools.size(); i++) {
            String work = "the anchor " + spools.get(i).name();
            String problem = rounds.get(i)
                    .exceptionally(
                            failure -> Optional.of(tree.settings().failures().failed(work, failure)))
                    .join()
                    .orElse(null);
            all.add(status(spools.get(i), problem));
        }
        return all;
    }

    /** Sets each anchor's checkpoints of archived records apart, and returns a warning for each in which they stay. */
    List<String> closeArchived() {
        Optional<Anchor.Boundary> boundary = senders.isEmpty() ? Optional.empty() : tree.boundary();
        return boundary.stream()
                .flatMap(end -> senders.stream()
                        .flatMap(sender -> sender
                                .startClosing(end)
                                .join()
                                .map(why -> "the anchor " + sender.spool().name()
                                        + " keeps the checkpoints of the archived records among the others: " + why)
                                .stream()))
                .toList();
    }

    /** Gives healthy anchors a moment for the last checkpoint. Whatever is left stays in the spools. */
    @Override
    public void close() {
        try {
            if (isPending()) {
                // The wait for the places must not use up the anchors' time.
                tree.log().observer.beforeAnchoring(tree.size());
            }
            CompletableFuture.allOf(senders.stream()
                            .filter(sender -> sender.isPending() && sender.isHealthy())
                            .map(AnchorSender::startLast)
                            .toArray(CompletableFuture<?>[]::new))
                    .get(GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException e) {
            // The next program sends them.
        } catch (ExecutionException | RuntimeException e) {
            tree.settings().failures().failed("sending the last checkpoints", e);
        } finally {
            senders.forEach(AnchorSender::close);
        }
    }

    private <T> T read(Function<? super StoreReader, T> work) {
        try {
            return tree.store().read(work);
        } catch (StoreException e) {
            throw AuditFaults.of(e);
        }
    }
}
