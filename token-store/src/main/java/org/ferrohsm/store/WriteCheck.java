// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store;

import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Finds out whether a store accepts writes. A test write takes the store's lock and waits for the disk, so this class also watches a
 * process's own writes, and a frequent check needs a test only after one of them has failed.
 */
public final class WriteCheck {
    private static final int PROBE_BYTES = 16 * 1024;
    private static final StoreEntry<byte[]> PROBE = EntryKind.SPACE_PROBE.inStore();

    /** The failures that can mean that no write works. A busy store only makes writers wait. */
    private static final Set<StoreException.Kind> REFUSALS =
            EnumSet.of(StoreException.Kind.INACCESSIBLE, StoreException.Kind.FULL, StoreException.Kind.IN_DOUBT);

    private final TokenStore store;

    /** How many writes have been refused since the last test that succeeded. */
    private final AtomicLong refused = new AtomicLong();

    public WriteCheck(TokenStore store) {
        this.store = store;
    }

    /** Does {@link TokenStore#write}, and notes a refusal, also if {@code work} has wrapped it in another exception. */
    public <T> T write(Function<? super StoreWriter, T> work) {
        try {
            return store.write(work);
        } catch (RuntimeException e) {
            if (isRefusal(e) || (e.getCause() != null && isRefusal(e.getCause()))) {
                refused.incrementAndGet();
            }
            throw e;
        }
    }

    private static boolean isRefusal(Throwable failure) {
        return failure instanceof StoreException known && REFUSALS.contains(known.kind());
    }

    /** Does {@link #test} if a write has been refused since the last one. */
    public void testAfterRefusal() {
        if (refused.get() > 0) {
            test();
        }
    }

    /**
     * Writes an entry and an audit record, as the use of a key does, and leaves neither in the store.
     *
     * @throws StoreException if the store refuses that
     */
    public void test() {
        long before = refused.get();
        try {
            write(tx -> {
                PROBE.put(tx, new byte[PROBE_BYTES]);
                // A query makes a store send the entry to its server.
                tx.audit(0, 1);
                PROBE.remove(tx);
                return true;
            });
            write(WriteCheck::appendAndRollBack);
        } catch (RolledBack expected) {
            refused.compareAndSet(before, 0);
        } catch (StoreException e) {
            if (isRefusal(e)) {
                throw e;
            }
        }
    }

    /** Reading the record back makes a store send it to its server. */
    private static Boolean appendAndRollBack(StoreWriter tx) {
        long seq = tx.lastAudit().orElse(-1) + 1;
        tx.appendAudit(new AuditRow(seq, new byte[1], new byte[1]));
        tx.audit(seq, 1);
        throw new RolledBack();
    }

    private static final class RolledBack extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
