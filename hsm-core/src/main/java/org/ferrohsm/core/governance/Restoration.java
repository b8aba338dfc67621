// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.governance.approval.Ballot;
import org.ferrohsm.core.governance.approval.Dossier;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.ledger.Book;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Takes a restored token's governance into the log that begins with it. What was open or approved when the backup was made
 * has ended: it may have been used since. Those who administer the policy are asked to look at it.
 */
public final class Restoration {
    private static final String WHY = "the token has been restored from a backup";

    private final Ledger ledger;
    private final AuditLog audit;
    private final Desk desk;

    public Restoration(Ledger ledger, AuditLog audit, Ballot ballot, SecureRandom random) {
        this.ledger = ledger;
        this.audit = audit;
        this.desk = new Desk(ballot, random);
    }

    /**
     * Records that a token has been restored.
     *
     * @param event the record of it
     * @param backup digest of the backup
     * @param description of the backup, for those who are asked
     */
    public void adopt(
            StoreWriter tx, UUID token, Asker asker, AuditEvent.Builder event, byte[] backup, String description) {
        Book book = ledger.restored(tx, token).orElse(null);
        if (book == null) {
            audit.append(tx, event.token(token).build());
            return;
        }
        List<Dossier> open = desk.all(tx, book);
        for (Dossier each : open) {
            // The log that told of these requests has ended, so no record ends them in this one.
            desk.end(tx, book, each, RequestState.Event.SUPERSESSION, WHY, new ArrayList<>());
        }
        List<AuditEvent.Builder> events = new ArrayList<>();
        events.add(event.detail("requests-ended", open.size()));
        Governance.policy(tx, book).ifPresent(inForce -> {
            Deed review = new Deed(
                    token,
                    asker,
                    AuditAction.RESTORE,
                    GovernedOperation.REVIEW,
                    null,
                    null,
                    null,
                    null,
                    "look at why the token was restored from " + description);
            desk.request(
                    tx,
                    book,
                    inForce,
                    review,
                    review.subject(backup),
                    Desk.review(inForce.policy().administration().quorum()),
                    events);
        });
        ledger.save(tx, book, events);
    }
}
