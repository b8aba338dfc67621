// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.Map;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.TokenRemoval;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenAdmin;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.TokenKeys;

/**
 * Checks who deletes a token. {@link TokenRemoval} then asks its quorum.
 *
 * @param isDropIn whether the store is that of the drop-in for SoftHSM2
 */
public record TokenDeletion(Slots slots, TokenAdmin admin, TokenRemoval removal, boolean isDropIn) {
    /** Needs what erasing the token needs: an officer, and the SO PIN. */
    public void delete(Application application, long slot, SecretBytes soPin) {
        application.caller().requireOfficer("delete a token");
        TokenDescription token = unused(application, slot);
        admin.unlock(
                        application.caller().actor(),
                        application.quota(),
                        token,
                        Holder.SO,
                        soPin,
                        AuditAction.TOKEN_DESTROY)
                .close();
        remove(application, token);
    }

    /** Needs no PIN, as in SoftHSM2. */
    public void discard(Application application, long slot) {
        application.caller().requireOwner("delete a token without its SO PIN");
        if (!isDropIn) {
            throw Fault.ACTION_PROHIBITED.because(
                    "only the drop-in for SoftHSM2 deletes a token without its SO PIN: use `ferrohsm token delete`");
        }
        remove(application, unused(application, slot));
    }

    /** Splits a drop-in's store of release 1.1.0: each token gets a copy of it, from which this removes the others. No interface leads here. */
    public void keepOnly(Application application, long slot) {
        Map<Long, TokenDescription> sound =
                slots.tokens().collect(Collectors.toMap(token -> (long) token.slot(), token -> token));
        slots.contents().forEach((other, token) -> {
            if (other != slot && token.isPresent()) {
                // A damaged row has no label, and must go too.
                TokenDescription found = sound.get(other);
                removal.removeFromCopy(
                        token.get(), other.intValue(), found == null ? "" : found.label(), Gate.requester(application));
            }
        });
    }

    /** For the SO of a token that was created for a change that has been refused. Returns whether it is gone. */
    public boolean deleteIfEmpty(Session session) {
        if (session.access().role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can delete a token: log in as SO");
        }
        TokenKeys keys = session.access().keys();
        return slots.token(session.slot())
                .filter(token -> token.id().equals(keys.token())
                        && token.initialisation().equals(keys.initialisation()))
                .filter(token -> removal.removeIfEmpty(token, Gate.requester(session)))
                .isPresent();
    }

    private TokenDescription unused(Application application, long slot) {
        TokenDescription token = slots.token(slot)
                .orElseThrow(() -> Fault.TOKEN_NOT_RECOGNIZED.because("slot " + slot + " has no token"));
        if (!application.sessions(slot).isEmpty()) {
            throw Fault.SESSION_EXISTS.because("the token has open sessions");
        }
        return token;
    }

    private void remove(Application application, TokenDescription token) {
        removal.remove(token, Gate.requester(application));
        admin.pins().forgetRemembered(token.id());
    }
}
