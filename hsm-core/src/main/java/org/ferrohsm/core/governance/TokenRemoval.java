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
 * Removes a token from the store. An erased token keeps its policy, its protected names, its identities and its say in the store's
 * seals. A removed one takes them along, so its administration quorum always decides, even if the policy leaves erasing free (ADR 86).
 */
public record TokenRemoval(Governance governance) {
    /**
     * Spends the approval, removes the token and records that, in one transaction.
     *
     * @throws HsmException FUNCTION_REJECTED while a request waits; USER_NOT_LOGGED_IN if the token has been initialised again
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

    /** Removes a token that has neither objects nor governance, and returns whether it was such. */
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

    /** Removes a token without its quorum, from a copy of a store whose other copy keeps it. */
    public void removeFromCopy(UUID id, int slot, String label, Requester requester) {
        TokenDescription token = new TokenDescription(id, slot, label, new Initialisation(Profile.COMPAT, 0));
        governance.store().write(tx -> {
            erase(tx, token, requester);
            return true;
        });
    }

    private void erase(StoreWriter tx, TokenDescription token, Requester requester) {
        governance.slots().remove(tx, token);
        // Spending an approval records the token's state, so only this last record tells verifiers that it has none.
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
        // No policy can leave STATE free, and the approvers of release 1.0.0 know its name.
        GovernedOperation operation = policy.policy().administered().contains(GovernedOperation.INITIALISE)
                ? GovernedOperation.INITIALISE
                : GovernedOperation.STATE;
        String text = "delete the token " + KeyWording.quoted(token.label())
                + " with its policy and all its keys, even those on hold, so that any officer can give its label and its callers to"
                + " another token";
        return GovernedAction.onToken(token.id(), requester, AuditAction.TOKEN_DESTROY, operation, text);
    }
}
