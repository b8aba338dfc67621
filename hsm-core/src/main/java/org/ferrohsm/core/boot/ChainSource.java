// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.TokenSummary;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.backup.BackupContents;
import org.ferrohsm.core.backup.RestoredFrom;
import org.ferrohsm.core.backup.restore.ChainCopy;
import org.ferrohsm.core.backup.restore.OpenChain;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.token.BackupHistory;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.jspecify.annotations.Nullable;

/** The rows of a chain. Unlike a full backup, an increment is not compared with the log when it is written, so that is done here. */
final class ChainSource implements NewLog.Source {
    private final ChainCopy copy;
    private final OpenChain chain;
    private final long recordsInPlace;
    private final RestoreFacts facts;
    private @Nullable LastStates log;
    private long tokens;
    private long objects;

    ChainSource(ChainCopy copy, OpenChain chain, long recordsInPlace, RestoreFacts facts) {
        this.facts = facts;
        this.copy = copy;
        this.chain = chain;
        this.recordsInPlace = recordsInPlace;
    }

    /** After the restore. */
    BackupContents contents() {
        return new BackupContents(tokens, objects, Objects.requireNonNull(log).read());
    }

    @Override
    public LastStates copy(StoreWriter tx) {
        log = new LastStates(chain.restore(tx));
        BackupHistory.add(tx, copy.manifest().id(), copy.last().time().toEpochMilli());
        return log;
    }

    @Override
    public void examine(StoreWriter tx, Coverage coverage) {
        Map<UUID, TokenSummary> logged =
                new HashMap<>(Objects.requireNonNull(log).summaries());
        for (TokenRow token : tx.tokens()) {
            TokenSummary summary = Objects.requireNonNullElse(logged.remove(token.id()), TokenSummary.NONE);
            Optional<String> difference;
            try {
                coverage.removeUncovered(tx, token.id());
                difference = coverage.compare(tx, token, summary);
            } catch (HsmException e) {
                throw differs("a row of the token in slot " + token.slot() + " is missing, damaged or older");
            }
            if (difference.isPresent()) {
                throw differs("the token in slot " + token.slot() + " differs in its " + difference.get());
            }
            tokens++;
            objects += tx.countObjects(token.id());
        }
        if (!logged.isEmpty()) {
            throw differs("token " + logged.keySet().iterator().next() + " is missing");
        }
    }

    private HsmException differs(String what) {
        return Fault.DATA_INVALID.because("the chain " + copy.name() + " is not what its audit log says at record "
                + copy.last().number() + ": " + what + ". The store was damaged when it was backed up:"
                + " restore an earlier state with --until, and then bring newer keys back with `ferrohsm key recover`");
    }

    @Override
    public AuditEvent.Builder name(AuditEvent.Builder event) {
        return event.requestHash(digest())
                .detail("backup", copy.manifest().id().toString())
                .detail("increments", copy.increments())
                .detail(RestoredFrom.IN_PLACE, recordsInPlace);
    }

    @Override
    public RestoreFacts facts() {
        return facts;
    }

    @Override
    public byte[] digest() {
        return Objects.requireNonNull(copy.manifest().record().event().requestHash());
    }

    @Override
    public String optionForStore() {
        return " with --store";
    }
}
