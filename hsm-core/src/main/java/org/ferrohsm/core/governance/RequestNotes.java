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
 * Stores extra data for an open request that changes approvers or clients: the resulting approvers, or the name of the
 * client's row. It uses the same entry as the saved calls, which only requests for keys have. So the data is removed
 * when the request ends.
 */
final class RequestNotes {
    private RequestNotes() {}

    /** Stores the approvers that would result from the change that {@code refusal} is waiting for. */
    static void keepPeople(StoreWriter tx, GovernanceState state, HsmException refusal, People after) {
        keep(tx, state, refusal, after.encode());
    }

    /**
     * Returns the approvers that would result from a request which changes only approvers; otherwise empty. The stored
     * data is used only if it has the digest in the request.
     */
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

    /** Stores the name of the row that would be replaced by the change that {@code refusal} is waiting for. */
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
