// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * Stores approved signatures so that their callers can fetch them again (ADR 112). Each is a row of the governance book
 * whose name is derived from its request's subject. So a call with another caller, other data, another mechanism or
 * another revision of the key does not find it.
 */
final class KeptSignatures {
    private static final int MAX_KEPT = 256;
    private static final long FORMAT = 1;
    private static final EntryCodec<Row> ROW =
            RecordFields.codec(Row::encode, Row::decode, "a kept signature is damaged");

    /**
     * A kept signature, with the request that approved it. Opening {@code sealed} needs a login, because programs can
     * use a signature as a secret.
     */
    private record Row(UUID request, byte[] sealed) {
        RecordFields encode() {
            RecordFields fields = new RecordFields();
            fields.put(1, FORMAT);
            fields.put(2, request);
            fields.put(3, sealed);
            return fields;
        }

        static Row decode(RecordFields fields) {
            if (fields.number(1) != FORMAT) {
                throw new CborException("unsupported format version");
            }
            Row row = new Row(fields.uuid(2), fields.anyBytes(3));
            fields.requireNoMore();
            return row;
        }
    }

    /**
     * A row's expiry and its caller's account. The governance book lists them, so that rows can be removed without
     * being read.
     */
    private record Hint(long until, String account) {
        byte[] encode() {
            byte[] name = account.getBytes(UTF_8);
            return ByteBuffer.allocate(Long.BYTES + name.length)
                    .putLong(until)
                    .put(name)
                    .array();
        }

        static Hint decode(byte[] bytes) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            return new Hint(buffer.getLong(), UTF_8.decode(buffer).toString());
        }
    }

    /** The state of one signing call, which may fetch an earlier signature or store its own. */
    static final class Call {
        private final Supplier<PrivateRows> login;

        /** The signature that the key has computed in this call; null if there is none. */
        byte @Nullable [] made;

        /**
         * The kept signature that the last decision has found. It may be used only if that decision's transaction has
         * committed.
         */
        byte @Nullable [] found;

        Call(Supplier<PrivateRows> login) {
            this.login = login;
        }

        /**
         * Looks for an unexpired signature for this subject, and puts it in {@link #found}. Returns the id of the
         * request that approved it, or empty if there is none.
         */
        Optional<UUID> find(StoreReader tx, GovernanceState state, Subject subject) {
            StoreEntry<Row> entry = entryOf(state, subject);
            Optional<Row> row = state.hint(entry)
                    .filter(hint -> state.now() < Hint.decode(hint).until)
                    .flatMap(hint -> state.row(tx, entry));
            row.ifPresent(kept -> found = login.get().open(entry.name(), kept.sealed));
            return row.map(Row::request);
        }

        /** Stores {@link #made} until its approval would have expired. A call that has failed stores nothing. */
        void keep(StoreWriter tx, GovernanceState state, RequestRecord approval) {
            byte[] result = made;
            if (result == null) {
                return;
            }
            makeRoom(tx, state);
            Subject subject = approval.request().subject();
            StoreEntry<Row> entry = entryOf(state, subject);
            state.put(
                    tx,
                    entry,
                    new Row(approval.request().id(), login.get().seal(entry.name(), result.clone())),
                    new Hint(
                                    Objects.requireNonNull(approval.usableUntil()),
                                    subject.requester().account())
                            .encode());
        }

        /**
         * Returns the row for a subject. Its name depends on the token key, so a token that was initialised again finds
         * no row that it cannot decrypt.
         */
        private StoreEntry<Row> entryOf(GovernanceState state, Subject subject) {
            return entry(state, login.get().fingerprint(subject.hash()));
        }
    }

    private KeptSignatures() {}

    static void removeAll(StoreWriter tx, GovernanceState state) {
        remove(tx, state, hint -> true);
    }

    static void removeOf(StoreWriter tx, GovernanceState state, String account) {
        remove(tx, state, hint -> hint.account.equals(account));
    }

    static void removeOverdue(StoreWriter tx, GovernanceState state) {
        remove(tx, state, hint -> state.now() >= hint.until);
    }

    private static void makeRoom(StoreWriter tx, GovernanceState state) {
        removeOverdue(tx, state);
        Map<String, byte[]> kept = state.hints(EntryKind.KEPT_SIGNATURE);
        kept.entrySet().stream()
                .sorted(Comparator.comparingLong(row -> Hint.decode(row.getValue()).until))
                .limit(Math.max(0, kept.size() + 1 - MAX_KEPT))
                .forEach(row -> state.remove(tx, entry(state, row.getKey())));
    }

    private static void remove(StoreWriter tx, GovernanceState state, Predicate<Hint> which) {
        state.hints(EntryKind.KEPT_SIGNATURE).forEach((id, hint) -> {
            if (which.test(Hint.decode(hint))) {
                state.remove(tx, entry(state, id));
            }
        });
    }

    private static StoreEntry<Row> entry(GovernanceState state, String id) {
        return state.entry(EntryKind.KEPT_SIGNATURE, id).as(ROW);
    }
}
