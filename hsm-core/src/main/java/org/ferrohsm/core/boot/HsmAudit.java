// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.OptionalLong;
import org.ferrohsm.audit.log.AuditHead;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenStates;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.platform.Host;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/** The audit log of a store without the rest of it: can be shown and verified where tokens can no longer be used. */
public final class HsmAudit implements AutoCloseable {
    private final TokenStore store;

    private final @Nullable HsmException unopened;
    private final AuditService service;
    private final EventLog events;
    private @Nullable AuditLog log;

    private HsmAudit(HsmConfig config, TokenStore store, @Nullable RootKey root, @Nullable HsmException unopened) {
        this.store = store;

        this.unopened = unopened;
        this.events =
                EventLog.readOnly(store, root == null ? null : new LogEntries(root.logKey(), new Engines().random()));
        this.service = new AuditService(store, root == null ? null : states(config, root), config.auditKeyFolder());
    }

    /** Without a head, only the state roots are compared: opening the log would begin a new one. */
    private TokenStates states(HsmConfig config, RootKey root) {
        SecureRandom random = new Engines().random();
        if (!store.read(AuditHead.ENTRY::exists)) {
            return new StateRoot(root, random);
        }
        Clock clock = config.surroundings().clock();
        AuditLog opened = AuditLog.open(store, config.auditSettings(root, clock, config.surroundings()::nanos, random));
        log = opened;
        GovernanceTime time = new GovernanceTime(clock, config.surroundings()::nanos, Host.boot());
        return new Coverage(new Ledger(root, opened, time, random), root, random);
    }

    /**
     * Opens the log of the store that a configuration names.
     *
     * @throws HsmException with a sentence that says what was wrong and what to do
     */
    public static HsmAudit open(HsmConfig config) {
        TokenStore store = config.openStore();
        boolean opened = false;
        try {
            HsmAudit audit = open(config, store);
            opened = true;
            return audit;
        } catch (StoreException e) {
            throw Transactions.fault(e);
        } finally {
            if (!opened) {
                store.close();
            }
        }
    }

    private static HsmAudit open(HsmConfig config, TokenStore store) {
        OptionalLong last = store.read(StoreReader::lastAudit);
        if (last.isEmpty()) {
            return new HsmAudit(config, store, null, null);
        }
        try {
            LayeredStore unsealed = StoreOpener.unseal(config, store, config.unsealer(), config.surroundings()::nanos);
            return new HsmAudit(config, unsealed, unsealed.innerKey(), null);
        } catch (HsmException e) {
            if (config.hasSecrets()) {
                // They were given so that the tokens are compared too.
                throw e;
            }
            return new HsmAudit(config, store, null, e);
        }
    }

    public EventLog events() {
        return events;
    }

    public AuditService service() {
        return service;
    }

    /** Why the tokens' states cannot be compared with the log, null if they can. */
    public @Nullable String stateUnknown() {
        return unopened == null ? null : String.valueOf(unopened.getMessage());
    }

    /** Whether that is because the root key is damaged or gone, as opposed to sealed. */
    public boolean isRootDamaged() {
        return unopened != null && unopened.fault() == Fault.DEVICE_ERROR;
    }

    @Override
    public void close() {
        if (log != null) {
            log.close();
        }

        store.close();
    }
}
