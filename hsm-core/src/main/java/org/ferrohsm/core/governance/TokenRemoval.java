// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.token.Initialisation;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Deletes a token from the store. A token that is only erased keeps its policy, its protected names, its identities and
 * its say in the store's seals. Deleting it removes those too, so it always needs the administration quorum, even if
 * the policy allows erasing without approval (ADR 86).
 */
public record TokenRemoval(Governance governance) {
    /**
     * Spends the approval, deletes the token and records that, in one transaction.
     *
     * @throws HsmException FUNCTION_REJECTED until the request is approved; USER_NOT_LOGGED_IN if the token has been
     *     initialised again
     */
    public void remove(TokenDescription token, Requester requester) {
        Optional<HsmException> refusal = governance.store().write(tx -> {
            governance.slots().requireSame(tx, token.id(), token.initialisation());
            Optional<HsmException> waiting = spendApproval(tx, token, requester);
            if (waiting.isEmpty()) {
                erase(tx, token, requester);
            }
            return waiting;
        });
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    /** Deletes a token if it has neither objects nor governance data, and returns whether it did. */
    public boolean removeIfEmpty(TokenDescription token, Requester requester) {
        return governance.store().write(tx -> {
            governance.slots().requireSame(tx, token.id(), token.initialisation());
            boolean isEmpty = tx.countObjects(token.id()) == 0
                    && governance.ledger().read(tx, token.id()).isEmpty();
            if (isEmpty) {
                erase(tx, token, requester);
            }
            return isEmpty;
        });
    }

    /**
     * Deletes a token without asking its quorum. Use it only on a copy of a store, while the other copy keeps the
     * token.
     */
    public void removeFromCopy(UUID id, int slot, String label, Requester requester) {
        TokenDescription token = new TokenDescription(id, slot, label, new Initialisation(Profile.COMPAT, 0));
        governance.store().write(tx -> {
            erase(tx, token, requester);
            return true;
        });
    }

    private void erase(StoreWriter tx, TokenDescription token, Requester requester) {
        governance.slots().remove(tx, token);
        // This record must come last. Spending an approval records the token's state, and only this record tells
        // verifiers that the token no longer has one.
        governance
                .audit()
                .append(
                        tx,
                        AuditEvent.of(AuditAction.TOKEN_DESTROY)
                                .actor(requester.actor())
                                .token(token.id())
                                .detail("label", token.label())
                                .detail("slot", token.slot())
                                .build());
    }

    private Optional<HsmException> spendApproval(StoreWriter tx, TokenDescription token, Requester requester) {
        byte[] data = CallBytes.digest(ByteBuffer.allocate(Long.BYTES)
                .putLong(token.initialisation().number())
                .array());
        return governance
                .ledger()
                .read(tx, token.id())
                .flatMap(state -> Governance.policy(tx, state).flatMap(policy -> {
                    GovernedAction action = action(token, requester, policy);
                    return governance.perform(
                            tx, state, policy, action, data, inside -> List.of(action.event(action.action())));
                }));
    }

    private static GovernedAction action(TokenDescription token, Requester requester, ActivePolicy policy) {
        // Ask as STATE if the policy leaves INITIALISE free. STATE always needs the quorum.
        GovernedOperation operation = policy.policy().administered().contains(GovernedOperation.INITIALISE)
                ? GovernedOperation.INITIALISE
                : GovernedOperation.STATE;
        String text = "delete the token " + KeyWording.quoted(token.label())
                + " with its policy and all its keys, even those on hold, so that any officer can give its label and its callers to"
                + " another token";
        return GovernedAction.onToken(token.id(), requester, AuditAction.TOKEN_DESTROY, operation, text);
    }
}
