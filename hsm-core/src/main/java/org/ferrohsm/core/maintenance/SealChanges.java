// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.StorePolicyEnforcer;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.token.SafeSeals;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreWriter;

/** Replaces the store's root entry, with the approvals and the audit record in the same transaction. */
record SealChanges(LayeredStore store, Function<String, StorePolicyEnforcer> consentTo, AuditLog audit) {
    RootKeys keys() {
        return new UncheckedStore(store).read(tx -> store.keys());
    }

    /** Officers can fetch a backup, so a seal of their own would give them the root key. */
    RootKeys keysToChange(Application application) {
        application.caller().requireOwner("change seals");
        return keys();
    }

    /** {@code keys} are those that this process needs to follow the change. {@code also} runs in its transaction. */
    void commit(
            Application application,
            RootEntry before,
            RootEntry after,
            String change,
            List<RootKey> keys,
            Consumer<StoreWriter> also) {
        Requester requester = Gate.requester(application);
        StorePolicyEnforcer enforcer = consentTo.apply(change);
        enforcer.require(requester);
        keys.forEach(store::offer);
        enforcer.record(requester, event -> SealService.describe(event, change, after), tx -> {
            replace(tx, before, after);
            also.accept(tx);
        });
    }

    static void replace(StoreWriter tx, RootEntry before, RootEntry after) {
        if (!after.replace(tx, before)) {
            throw Fault.OPERATION_ACTIVE.because("somebody else has just changed the seals: check them, and try again");
        }
        SafeSeals.changed(tx, before, after);
    }
}
