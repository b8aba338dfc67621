// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;

/**
 * The rows of the governance book that store people's invitations and sign-ins. Changing them needs no approval,
 * because they give nobody a vote. The book lists each row with the person and the keys that it is about, and the row
 * is removed when any of those is.
 */
public record PersonRows(Governance governance) {

    private static final int ID_BYTES = 16;

    /** A read-only view of a token's rows in one transaction. */
    public record Rows(StoreReader tx, GovernanceState state) {
        public Optional<byte[]> get(String name) {
            return state.row(tx, state.entry(EntryKind.PERSON_ROW, name));
        }

        /** Returns the rows whose names begin with {@code kind}, ordered by name. */
        public List<byte[]> all(String kind) {
            return state.hints(EntryKind.PERSON_ROW).keySet().stream()
                    .filter(name -> name.startsWith(kind))
                    .flatMap(name -> get(name).stream())
                    .toList();
        }

        /** The enrolled approvers. */
        public People people() {
            return Governance.people(tx, state);
        }
    }

    /** Changes rows in one transaction. */
    public static final class Editor {
        private final StoreWriter tx;
        private final GovernanceState state;
        private final List<AuditEvent.Builder> events = new ArrayList<>();

        private boolean changed;

        private Editor(StoreWriter tx, GovernanceState state) {
            this.tx = tx;
            this.state = state;
        }

        public Rows rows() {
            return new Rows(tx, state);
        }

        /** Stores a row that lasts until the person, or one of {@code keys}, is removed from the approvers. */
        public void put(String name, byte[] content, String person, List<byte[]> keys) {
            ByteBuffer hint = ByteBuffer.allocate((1 + keys.size()) * ID_BYTES).put(idOf(person));
            keys.forEach(key -> hint.put(idOf(key)));
            state.put(tx, state.entry(EntryKind.PERSON_ROW, name), content, hint.array());
            changed = true;
        }

        public void remove(String name) {
            state.remove(tx, state.entry(EntryKind.PERSON_ROW, name));
            changed = true;
        }

        /**
         * Adds an audit record. Every change needs one, because the log is what proves that the rows are the latest.
         */
        public void record(AuditEvent.Builder event) {
            events.add(event);
        }
    }

    /** Returns a short digest that identifies an approver's key in the names and hints of rows. */
    public static byte[] idOf(byte[] key) {
        return Arrays.copyOf(Digests.of("ferrohsm-approver-key-v1", key), ID_BYTES);
    }

    private static byte[] idOf(String person) {
        return Arrays.copyOf(Digests.of("ferrohsm-person-v1", person.getBytes(StandardCharsets.UTF_8)), ID_BYTES);
    }

    /** Reads the rows from one snapshot of the store. Returns empty if the token has no governance data. */
    public <T> Optional<T> read(UUID token, Function<Rows, Optional<T>> reader) {
        return governance
                .store()
                .read(tx -> governance.ledger().read(tx, token).flatMap(state -> reader.apply(new Rows(tx, state))));
    }

    public <T> T edit(UUID token, Function<Editor, T> work) {
        return governance.store().write(tx -> {
            Editor editor = new Editor(tx, governance.ledger().readOrBegin(tx, token));
            T result = work.apply(editor);
            if (!editor.events.isEmpty()) {
                governance.ledger().save(tx, editor.state, editor.events);
            } else if (editor.changed) {
                throw new IllegalStateException("a row was changed without a record");
            }
            return result;
        });
    }

    static void removeLeaving(StoreWriter tx, GovernanceState state, People before, People after) {
        Set<ByteBuffer> leaving = ids(before);
        leaving.removeAll(ids(after));
        state.hints(EntryKind.PERSON_ROW).forEach((name, hint) -> {
            for (int at = 0; at < hint.length; at += ID_BYTES) {
                if (leaving.contains(ByteBuffer.wrap(hint, at, ID_BYTES))) {
                    state.remove(tx, state.entry(EntryKind.PERSON_ROW, name));
                }
            }
        });
    }

    private static Set<ByteBuffer> ids(People people) {
        return people.all().stream()
                .flatMap(each -> Stream.of(idOf(each.person()), idOf(each.key())))
                .map(ByteBuffer::wrap)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
