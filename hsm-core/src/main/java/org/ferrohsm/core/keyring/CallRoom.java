// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.keyring.CallStore.Entry;

/**
 * The limits on one client's calls that have asked for approval. Calls whose request has ended give way to new ones, but a denial
 * never does.
 *
 * @param standing gives the state of a request
 */
record CallRoom(CallStore kept, Function<UUID, RequestState> standing) {
    /** Only calls for files and OpenPGP certificates can have more data. */
    static final int SMALL_CALL_BYTES = 64 * 1024;

    private static final int MAX_CALLS = 256;
    private static final long MAX_BYTES = 32L << 20;

    /** Makes room beside {@code entries} for a call with so much data, or refuses it. */
    void make(List<Entry> entries, long bytes) {
        List<Entry> oldestFirst = entries.stream()
                .filter(Entry::hasAsked)
                .sorted(Comparator.comparingLong(Entry::until))
                .toList();
        if (bytes > SMALL_CALL_BYTES) {
            freeBytes(oldestFirst, bytes);
        }
        if (oldestFirst.size() >= MAX_CALLS) {
            kept.remove(oldestFirst.stream()
                    .filter(entry -> {
                        RequestState state = standing.apply(entry.request());
                        return state.isOver() && !isRefused(state);
                    })
                    .findFirst()
                    .orElseThrow(() -> Fault.SESSION_COUNT.because("this client has " + MAX_CALLS
                            + " calls that are open or were denied in the last hour: try again later")));
        }
    }

    static boolean isRefused(RequestState state) {
        return state == RequestState.DENIED || state == RequestState.REVOKED;
    }

    private void freeBytes(List<Entry> oldestFirst, long wanted) {
        long excess = wanted + oldestFirst.stream().mapToLong(kept::bytes).sum() - MAX_BYTES;
        for (Entry entry : oldestFirst) {
            long bytes = excess > 0 && standing.apply(entry.request()).isOver() ? kept.bytes(entry) : 0;
            if (bytes > 0) {
                kept.dropData(entry);
                excess -= bytes;
            }
        }
        if (excess > 0) {
            throw Fault.SESSION_COUNT.because(
                    "this client's open calls can have at most 32 MiB of data together: finish or withdraw some");
        }
    }
}
