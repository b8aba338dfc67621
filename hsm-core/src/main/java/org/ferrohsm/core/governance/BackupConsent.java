// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.ferrohsm.core.audit.AuditAction;
import org.ferrohsm.core.audit.AuditEvent;
import org.ferrohsm.core.audit.AuditLog;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ledger.Book;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;

/**
 * What the policies of a store's tokens say of a backup, which holds them all: each that names backups has to have approved
 * it. Approved is that an account makes one backup, whatever the tokens hold by then.
 */
public final class BackupConsent {
    private static final byte[] DATA = CallBytes.digest(new byte[0]);

    private final Governance governance;
    private final AuditLog audit;

    public BackupConsent(Governance governance, AuditLog audit) {
        this.governance = governance;
        this.audit = audit;
    }

    /** A token that has a policy, in one transaction. */
    private record Governed(Book book, InForce inForce, Deed deed) {}

    /**
     * Opens a request in each token whose policy asks for approval and has none.
     *
     * @throws HsmException FUNCTION_REJECTED if there is one: it names them all
     */
    public void require(Asker asker) {
        List<HsmException> refusals = governance.store().write(tx -> {
            List<HsmException> found = new ArrayList<>();
            for (Governed token : governed(tx, asker)) {
                if (!governance.isFree(tx, token.book, token.inForce, token.deed, DATA)) {
                    perform(tx, token, UnaryOperator.identity()).ifPresent(found::add);
                }
            }
            return found;
        });
        if (refusals.size() == 1) {
            throw refusals.get(0);
        }
        if (!refusals.isEmpty()) {
            UUID first = refusals.stream()
                    .map(HsmException::request)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow(() -> refusals.get(0));
            throw Fault.FUNCTION_REJECTED.awaiting(
                    first,
                    refusals.stream()
                            .map(HsmException::getMessage)
                            .collect(Collectors.joining("; and in another token ")));
        }
    }

    /**
     * Spends the approvals and records the backup, all or nothing.
     *
     * @param about adds to each record what was written
     * @return the number of the last record, which is the store's
     * @throws HsmException FUNCTION_REJECTED if an approval is not good any more
     */
    public long record(Asker asker, UnaryOperator<AuditEvent.Builder> about) {
        return governance.store().write(tx -> {
            for (Governed token : governed(tx, asker)) {
                perform(tx, token, about).ifPresent(refusal -> {
                    throw Fault.FUNCTION_REJECTED.because(
                            "an approval expired while the backup was being written: start again");
                });
            }
            return audit.append(
                    tx,
                    about.apply(AuditEvent.of(AuditAction.BACKUP).actor(asker.actor()))
                            .build());
        });
    }

    private Optional<HsmException> perform(StoreWriter tx, Governed token, UnaryOperator<AuditEvent.Builder> about) {
        Governance.Work work = inside -> List.of(about.apply(token.deed.event(AuditAction.BACKUP)));
        return governance.perform(tx, token.book, token.inForce, token.deed, DATA, work);
    }

    private List<Governed> governed(StoreReader tx, Asker asker) {
        List<Governed> all = new ArrayList<>();
        for (TokenRow token : tx.tokens()) {
            governance
                    .ledger()
                    .read(tx, token.id())
                    .ifPresent(book -> Governance.policy(tx, book)
                            .ifPresent(inForce -> all.add(new Governed(book, inForce, deed(token.id(), asker)))));
        }
        return all;
    }

    private static Deed deed(UUID token, Asker asker) {
        String what = "write a backup of everything in the token";
        return new Deed(token, asker, AuditAction.BACKUP, GovernedOperation.BACKUP, null, null, null, null, what);
    }
}
