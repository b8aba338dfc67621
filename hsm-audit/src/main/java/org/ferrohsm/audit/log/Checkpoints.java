// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tally.Tallier;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.InclusionProof;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.audit.tlog.TreeProof;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Makes checkpoints: signed statements of how many records the log has and what they are. Each record is hashed for them
 * once, when the first checkpoint that covers it is made; that it follows the one before it, up to the log's head, is
 * checked on the way. Any process may make the next one.
 *
 * <p>Methods throw {@link org.ferrohsm.core.fault.HsmException}: DEVICE_MEMORY or DEVICE_ERROR where the store cannot be
 * written or the log is not as it was left.
 */
public final class Checkpoints {
    /** The newest checkpoint. */
    public static final StoreEntry<String> ENTRY =
            EntryKind.CHECKPOINT.inStore().as(EntryCodec.TEXT);

    /** So many records may follow a checkpoint before the next is due. */
    static final long MAX_RECORDS = 4096;

    /** So long may a record wait for its checkpoint, unless the caller says otherwise, and the end of a day in any case. */
    static final long MAX_MILLIS = 60_000;

    private static final int PAGE = 512;

    private final TokenStore store;
    private final AuditLog log;
    private final AuditSettings settings;
    private final Engines engines;
    private final Listener listener;

    /** The earliest time that the first record has had. It is read unchecked, so a later one must not put the first checkpoint off. */
    private final AtomicLong earliestFirst = new AtomicLong(Long.MAX_VALUE);

    /** Is told of each new checkpoint, in the transaction that saves it. */
    @FunctionalInterface
    public interface Listener {
        void made(StoreWriter tx, SignedNote checkpoint);

        /** May refuse that a store without keys for checkpoints gets some. Called outside a transaction. */
        default void beforeNewKeys() {}
    }

    /** For {@code log} in {@code store}; all stay the caller's. */
    public Checkpoints(TokenStore store, AuditLog log, AuditSettings settings, Engines engines, Listener listener) {
        this.store = store;
        this.log = log;
        this.settings = settings;
        this.engines = engines;
        this.listener = listener;
    }

    /** What a log is called in its checkpoints. */
    public static String origin(UUID log) {
        return CheckpointKeys.origin(log);
    }

    /** The newest checkpoint. */
    public Optional<SignedNote> latest() {
        return read(Checkpoints::stored);
    }

    /** A damaged one counts as missing, so that the next is made all the same. */
    static Optional<SignedNote> stored(StoreReader tx) {
        return EntryKind.CHECKPOINT.inStore().as(AnchorSpool.NOTE).get(tx);
    }

    /** The keys by which checkpoints are verified; empty before the first one. */
    public List<NoteKey> publicKeys() {
        return read(tx -> CheckpointKeys.load(tx, settings.sealer(log.head(tx).log()), engines))
                .map(CheckpointKeys::publicKeys)
                .orElseGet(List::of);
    }

    /** Fails if a row is damaged that the next record, checkpoint or backup needs. It writes nothing. */
    public void checkRows() {
        read(tx -> {
            LogCheck.run(tx, log);
            LogSealer sealer = settings.sealer(log.head(tx).log());
            CheckpointKeys.load(tx, sealer, engines);
            TreeState tree = TreeState.load(tx, sealer);
            tree.add(tx.audit(tree.size(), 1));
            return true;
        });
    }

    /** Creates the keys if there are none yet, so that every later copy of the store can tell genuine checkpoints from forged ones. */
    public void createKeys() {
        if (!read(CheckpointKeys.ENTRY::exists)) {
            write(false, this::keys);
        }
    }

    /**
     * Whether 4096 records or 60 seconds have gone by since the last checkpoint, and there is something new. A day that has ended is new
     * too: until an anchor has its tally, it can be rewritten.
     */
    public boolean isDue() {
        return isDue(MAX_MILLIS);
    }

    /** The same with another interval. */
    public boolean isDue(long millis) {
        return read(tx -> {
            AuditHead head = log.head(tx);
            TreeState state = TreeState.load(tx, settings.sealer(head.log()));
            long today = Tally.day(settings.clock().millis());
            boolean dayEnded = state.tally().filter(open -> open.day() < today).isPresent();
            if (head.count() == state.size() && !dayEnded) {
                return false;
            }
            long since =
                    state.size() == 0 ? earliestFirst.accumulateAndGet(firstMillis(tx), Math::min) : state.madeMillis();
            return head.count() - state.size() >= MAX_RECORDS
                    || Math.abs(settings.clock().millis() - since)
                            >= (dayEnded ? Math.min(millis, MAX_MILLIS) : millis);
        });
    }

    /** The number of the first record that has no tally yet. */
    public long untallied() {
        return read(tx -> TreeState.load(tx, settings.sealer(log.head(tx).log())))
                .tally()
                .map(Tallier.Start::from)
                .orElse(0L);
    }

    /** Makes a checkpoint of all records that there are; the newest one again if none has been added since. */
    public SignedNote make() {
        return write(false, this::finish);
    }

    /** Makes a checkpoint that ends with a tally of all records that have none yet. */
    public SignedNote tally() {
        endDay();
        return write(true, this::finish);
    }

    /** A day's tally must be the end of a checkpoint, or no anchor could pin it. */
    private void endDay() {
        long now = settings.clock().millis();
        if (read(tx -> tallyStart(
                        tx, TreeState.load(tx, settings.sealer(log.head(tx).log()))))
                .filter(start -> start.endsBy(now))
                .isPresent()) {
            make();
        }
    }

    private static Optional<Tallier.Start> tallyStart(StoreReader tx, TreeState saved) {
        return saved.size() == 0 ? Segments.record(tx, 0).flatMap(Tallier.Start::of) : saved.tally();
    }

    /** Proves a record that is in the store, by the newest checkpoint or, if that does not cover it, by a new one. */
    public InclusionProof prove(long seq) {
        try {
            SignedNote checkpoint = latest().filter(note -> note.claimedSize(origin(log.id())) > seq)
                    .orElseGet(this::make);
            return StoredTree.prove(store, seq, checkpoint);
        } catch (NoteException e) {
            throw Fault.DEVICE_ERROR.because("the audit log's checkpoint is damaged", e);
        } catch (StoreException e) {
            throw AuditFaults.of(e);
        }
    }

    /** Appends a record and proves it. Only records since the last checkpoint are read, so damage to older ones does not matter. */
    public InclusionProof appendProven(AuditEvent event) {
        make();
        Frontier known = read(tx ->
                        TreeState.load(tx, settings.sealer(log.head(tx).log())))
                .frontier();
        long seq = log.append(event);
        SignedNote checkpoint = make();
        long size = checkpoint.claimedSize(origin(log.id()));
        List<AuditRow> rows = read(tx -> tx.audit(known.size(), Math.toIntExact(size - known.size())));
        if (rows.size() != size - known.size() || rows.get(0).seq() != known.size()) {
            throw Fault.FUNCTION_FAILED.because("the audit log has just been pruned: try again");
        }
        List<byte[]> hashes = TreeProof.inclusion(
                seq,
                size,
                known,
                rows.stream().map(row -> TreeHash.leaf(row.record())).iterator());
        return new InclusionProof(rows.get((int) (seq - known.size())).record(), seq, hashes, checkpoint);
    }

    /** The end of a segment: its checkpoint, and the head that the log had there. */
    record SegmentEnd(SignedNote checkpoint, AuditHead head) {}

    /** Makes a checkpoint and starts a new segment right after it. */
    SegmentEnd endSegment() {
        endDay();
        return write(true, (tx, draft) -> {
            // Writes LOG_START if this run has none yet, which would otherwise come between the checkpoint and the
            // segment.
            log.append(tx, List.of());
            SegmentEnd end = new SegmentEnd(finish(tx, draft), log.head(tx));
            if (!draft.summary.advanceTo(tx, end.head) || !draft.summary.isComplete()) {
                throw Fault.DEVICE_ERROR.because("the audit log is damaged: run `ferrohsm audit verify`");
            }
            List<AuditEvent> events = new ArrayList<>();
            TreeState tree = TreeState.load(tx, settings.sealer(draft.id));
            events.add(Segments.start(tree.frontier(), keys(tx, draft))
                    .with(Tally.BEGINS, tree.tally().orElseThrow().since()));
            events.addAll(draft.summary.events());
            events.addAll(log.observer.forksBeyond(tx, end.head.count()));
            if (log.append(tx, events) != end.head.count()) {
                throw Fault.FUNCTION_FAILED.because("the clock has just been set back: try again");
            }
            return end;
        });
    }

    /** The work that is done before the write transaction, so that other writers need not wait for it. */
    private record Draft(
            UUID id,
            TreeState tree,
            LogSummary summary,
            CheckpointKeys keys,
            Optional<OpenTally> tally,
            boolean endsTally) {}

    private <T> T write(boolean endsTally, BiFunction<StoreWriter, Draft, T> work) {
        try {
            UUID id = log.id();
            TreeState tree = store.read(tx -> TreeState.load(tx, settings.sealer(id)));
            CheckpointKeys keys = store.read(tx -> CheckpointKeys.load(tx, settings.sealer(id), engines))
                    .orElseGet(() -> {
                        listener.beforeNewKeys();
                        return CheckpointKeys.generate(engines, id);
                    });
            LogSummary summary = store.read(log::savedSummary);
            store.read(tx -> summary.advanceTo(tx, log.head(tx)));
            Optional<OpenTally> tally =
                    store.read(tx -> tallyStart(tx, tree).map(start -> OpenTally.load(tx, settings.sealer(id), start)));
            catchUp(tree);
            tally.ifPresent(open -> catchUp(open, endsTally));
            return store.write(tx -> work.apply(tx, new Draft(id, tree, summary, keys, tally, endsTally)));
        } catch (StoreException e) {
            throw AuditFaults.of(e);
        }
    }

    /** All but the last few records, so that writers need not wait meanwhile. */
    private void catchUp(TreeState state) {
        List<AuditRow> page = store.read(tx -> tx.audit(state.size(), PAGE));
        while (page.size() == PAGE) {
            state.add(page);
            page = store.read(tx -> tx.audit(state.size(), PAGE));
        }
    }

    private void catchUp(OpenTally tally, boolean ends) {
        boolean more = true;
        while (more) {
            more = store.read(tally::readMore);
        }
        tally.prepare(settings.clock().millis(), ends);
    }

    /** Appends the tallies that are due. This transaction decides which node writes them. */
    private OpenTally writeTallies(StoreWriter tx, Draft draft, TreeState stored, long now) {
        Optional<OpenTally> open = tallyStart(tx, stored)
                .map(start -> draft.tally
                        .filter(drafted -> drafted.continues(start))
                        .orElseGet(() -> OpenTally.load(tx, settings.sealer(draft.id), start)));
        boolean ends = draft.endsTally || open.isEmpty();
        if (ends || open.orElseThrow().isDue(now)) {
            // Writes LOG_START if this run has none yet, which would otherwise come before the tally and be left out.
            log.append(tx, List.of());
        }
        OpenTally tally =
                open.orElseGet(() -> OpenTally.first(draft.id, log.head(tx).count(), now));
        tally.write(tx, log, now, ends, stored.leasesEndSince(now));
        return tally;
    }

    private CheckpointKeys keys(StoreWriter tx, Draft draft) {
        return CheckpointKeys.load(tx, settings.sealer(draft.id), engines).orElseGet(() -> {
            draft.keys.save(tx, settings.sealer(draft.id));
            log.append(tx, draft.keys.event(AuditAction.CHECKPOINT_KEY).build());
            return draft.keys;
        });
    }

    private SignedNote finish(StoreWriter tx, Draft draft) {
        UUID id = draft.id;
        CheckpointKeys keys = keys(tx, draft);
        TreeState stored = TreeState.load(tx, settings.sealer(id));
        long count = log.head(tx).count();
        if (stored.size() > count) {
            throw Fault.DEVICE_ERROR.because("the audit log has " + count + " records and a checkpoint of "
                    + stored.size() + ": an old one has been put back");
        }
        long now = settings.clock().millis();
        OpenTally tally = writeTallies(tx, draft, stored, now);
        AuditHead head = log.head(tx);
        Optional<SignedNote> latest = stored(tx);
        if (stored.size() == head.count() && latest.isPresent()) {
            return latest.get();
        }
        TreeState state = stored.size() > draft.tree.size() ? stored : draft.tree;
        List<AuditRow> page = tx.audit(state.size(), PAGE);
        while (!page.isEmpty()) {
            state.add(page);
            page = tx.audit(state.size(), PAGE);
        }
        if (state.size() != head.count() || !Arrays.equals(state.last(), head.last())) {
            throw Fault.DEVICE_ERROR.because(
                    "the audit log's records do not match its head: run `ferrohsm audit verify`");
        }
        SignedNote note = keys.sign(state.size(), state.frontier().root(), now / 1000);
        ENTRY.put(tx, note.format());
        state.save(tx, settings.sealer(id), now, tally.start(), stored.leasesEndSince(now));
        tally.save(tx, settings.sealer(id));
        if (draft.summary.advanceTo(tx, head)) {
            draft.summary.saveIfDue(tx, settings.sealer(id));
        }
        listener.made(tx, note);
        return note;
    }

    private static long firstMillis(StoreReader tx) {
        try {
            return AuditRecord.parse(tx.audit(0, 1).get(0).record()).wallMillis();
        } catch (CborException | IndexOutOfBoundsException e) {
            throw Fault.DEVICE_ERROR.because("the audit log's first record is damaged", e);
        }
    }

    private <T> T read(Function<? super StoreReader, T> work) {
        try {
            return store.read(work);
        } catch (StoreException e) {
            throw AuditFaults.of(e);
        }
    }
}
