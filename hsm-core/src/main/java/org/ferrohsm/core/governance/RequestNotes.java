// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * What the token keeps beside an open request for a change of its people or clients. It shares its entry with the results of waiting calls,
 * which only requests for keys have, so every release removes it when the request ends.
 */
final class RequestNotes {
    private RequestNotes() {}

    /** Keeps the approvers that a waiting change would leave. */
    static void keepPeople(StoreWriter tx, GovernanceState state, HsmException refusal, People after) {
        keep(tx, state, refusal, after.encode());
    }

    /** The approvers after a request's change. What was kept counts only if the request has its digest. */
    static Optional<People> peopleAfter(StoreReader tx, GovernanceState state, Request request) {
        byte[] data = request.subject().data();
        return switch (request.subject().operation()) {
            case PEOPLE ->
                note(tx, state, request)
                        .filter(note -> Arrays.equals(data, Administration.digestOf(note)))
                        .map(People::decode);
            case CHANGE ->
                ChangeRows.text(tx, state, request.id())
                        .filter(text -> Arrays.equals(data, ChangeText.digestOf(text)))
                        .map(ChangeText::decode)
                        .filter(change -> change.items().stream()
                                .noneMatch(item -> item.isStep() && item.kind() != Kind.APPROVER))
                        .map(change -> change.peopleAfter(Governance.people(tx, state)));
            default -> Optional.empty();
        };
    }

    /** Keeps the name of the row that a waiting change would replace. */
    static void keepRow(StoreWriter tx, GovernanceState state, HsmException refusal, String row) {
        keep(tx, state, refusal, encoded(row));
    }

    static boolean replaces(StoreReader tx, GovernanceState state, Request request, String row) {
        return request.subject().operation() == GovernedOperation.PEOPLE
                && note(tx, state, request)
                        .filter(note -> Arrays.equals(note, encoded(row)))
                        .isPresent();
    }

    private static byte[] encoded(String row) {
        return CborWriter.encode(new CborValue.Text(row));
    }

    private static void keep(StoreWriter tx, GovernanceState state, HsmException refusal, byte[] note) {
        UUID request = refusal.request();
        if (request != null) {
            state.putBeside(tx, entry(state, request), note);
        }
    }

    private static Optional<byte[]> note(StoreReader tx, GovernanceState state, Request request) {
        return state.beside(tx, entry(state, request.id()));
    }

    private static StoreEntry<byte[]> entry(GovernanceState state, UUID request) {
        return state.entry(EntryKind.REQUEST_RESULT, request).as(EntryCodec.cbor(note -> note, note -> note));
    }
}
