// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.PastChange;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * Stores the texts of changes: the text for each request, and the token's history of applied changes. The governance
 * book does not list these rows, because a text is accepted only if it has the digest in its request.
 */
final class ChangeRows {
    private static final EntryCodec<UUID> ID =
            EntryCodec.TEXT.map(UUID::toString, id -> Optional.of(UUID.fromString(id)));
    private static final EntryCodec<PastChange> PAST = EntryCodec.cbor(PastChange::encode, PastChange::decode);

    private ChangeRows() {}

    static Optional<byte[]> text(StoreReader tx, GovernanceState state, UUID request) {
        return state.beside(tx, textEntry(state, request));
    }

    /**
     * Stores a change's text for the request that {@code refusal} is waiting for. It does nothing if the refusal names
     * no request.
     */
    static void keep(StoreWriter tx, GovernanceState state, HsmException refusal, ChangeText change) {
        UUID request = refusal.request();
        if (request != null && text(tx, state, request).isEmpty()) {
            state.putBeside(tx, textEntry(state, request), change.encode());
            state.putBeside(tx, requestEntry(state, change.digest()), request);
        }
    }

    /** Stores the list of files for a new request, if the request is about one. */
    static void keepFiles(StoreWriter tx, GovernanceState state, Request request, @Nullable Batch batch) {
        if (batch != null && FileList.isSubjectOf(request)) {
            state.putBeside(tx, textEntry(state, request.id()), batch.text());
        }
    }

    /**
     * Deletes the list of files of a request that has ended without a vote. Otherwise anybody who may open requests
     * could fill the store with long lists.
     */
    static void dropUndecidedFiles(StoreWriter tx, GovernanceState state, RequestRecord closed) {
        if (closed.votes().isEmpty() && FileList.isSubjectOf(closed.request())) {
            textEntry(state, closed.request().id()).remove(tx);
        }
    }

    /** Deletes the text of a request that has ended. A change that was applied stays in the history. */
    static void forget(StoreWriter tx, GovernanceState state, UUID request) {
        text(tx, state, request).ifPresent(text -> {
            StoreEntry<UUID> last = requestEntry(state, ChangeText.digestOf(text));
            if (state.beside(tx, last).equals(Optional.of(request))) {
                last.remove(tx);
            }
            textEntry(state, request).remove(tx);
        });
    }

    private static StoreEntry<byte[]> textEntry(GovernanceState state, UUID request) {
        return state.entry(EntryKind.CHANGE_TEXT, request).as(EntryCodec.EXACT_TEXT);
    }

    /** Returns the id of the newest request for this change, whoever opened it. */
    static Optional<UUID> lastRequest(StoreReader tx, GovernanceState state, ChangeText change) {
        return state.beside(tx, requestEntry(state, change.digest()));
    }

    private static StoreEntry<UUID> requestEntry(GovernanceState state, byte[] digest) {
        return state.entry(EntryKind.CHANGE_REQUEST, HexFormat.of().formatHex(digest))
                .as(ID);
    }

    /** Returns how many changes have been applied. */
    static long count(StoreReader tx, GovernanceState state) {
        return state.beside(tx, state.entry(EntryKind.CHANGE_COUNT).as(EntryCodec.NUMBER))
                .orElse(0L);
    }

    /** Adds a change to the history. */
    static void made(
            StoreWriter tx,
            GovernanceState state,
            Requester requester,
            Optional<RequestRecord> approval,
            ChangeText change) {
        long number = count(tx, state) + 1;
        PastChange past = new PastChange(
                state.now(),
                approval.map(record -> record.request().id()),
                requester.id(),
                approval.map(RequestRecord::approvedBy).orElse(List.of()),
                change.encode());
        state.putBeside(tx, state.entry(EntryKind.PAST_CHANGE, number).as(PAST), past);
        state.putBeside(tx, state.entry(EntryKind.CHANGE_COUNT).as(EntryCodec.NUMBER), number);
    }

    /** Returns up to {@code limit} applied changes, newest first. */
    static List<PastChange> past(StoreReader tx, GovernanceState state, int limit) {
        return LongStream.iterate(count(tx, state), number -> number > 0, number -> number - 1)
                .limit(limit)
                .mapToObj(number -> state.beside(
                        tx, state.entry(EntryKind.PAST_CHANGE, number).as(PAST)))
                .flatMap(Optional::stream)
                .toList();
    }
}
