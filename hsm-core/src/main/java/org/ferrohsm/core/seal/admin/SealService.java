// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.audit.AuditEvent;
import org.ferrohsm.core.audit.AuditLog;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Asker;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.StoreConsent;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.seal.provider.SealProviders;
import org.ferrohsm.core.seal.provider.ShareDigests;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.TokenStore;

/** Changes the seals of an open store. Providers are called outside transactions, so programs never wait for them. */
public final class SealService {
    private final TokenStore store;
    private final RootKey root;
    private final SealProviders providers;
    private final Governance governance;
    private final AuditLog audit;

    public SealService(TokenStore store, RootKey root, SealProviders providers, Governance governance, AuditLog audit) {
        this.store = store;
        this.root = root;
        this.providers = providers;
        this.governance = governance;
        this.audit = audit;
    }

    public SealOperations.Status status() {
        return new SealOperations.Status(
                false,
                entry().slots().stream()
                        .map(slot -> ShareDigests.summary(slot, 0))
                        .toList());
    }

    /** See {@link SealOperations#check}. */
    public List<SealOperations.Check> check() {
        return entry().slots().stream().map(providers::check).toList();
    }

    /** See {@link SealOperations#add}. */
    public void add(Application application, String name, Optional<String> type, SecretBytes secret) {
        RootEntry before = entryToChange(application);
        if (before.slot(name).isPresent()) {
            throw Fault.ARGUMENTS_BAD.because("the store already has a seal named " + name
                    + ": choose another name, or use `ferrohsm seal rotate`");
        }
        if (before.slots().size() == RootEntry.MAX_SEALS) {
            throw Fault.ARGUMENTS_BAD.because("a store can have " + RootEntry.MAX_SEALS + " seals: remove one first");
        }
        SealProviders.NewSeal added = providers.create(name, providers.typeOf(name, type), secret, root);
        List<SealSlot> after = new ArrayList<>(before.slots());
        after.add(added.slot());
        commit(application, before, after, "add " + added.describe());
    }

    /** See {@link SealOperations#rotate}. */
    public void rotate(Application application, String name, SecretBytes secret) {
        RootEntry before = entryToChange(application);
        SealSlot old = slot(before, name);
        SealProviders.NewSeal next = providers.create(name, old.type(), secret, root);
        if (next.slot().fingerprint().equals(old.fingerprint())) {
            throw Fault.ARGUMENTS_BAD.because("the key in " + next.location()
                    + " is never overwritten, because backups and other stores may need it:"
                    + " run `ferrohsm seal add NEW --type " + old.type() + "`, then remove the seal " + name);
        }
        List<SealSlot> after = new ArrayList<>(before.slots());
        after.set(after.indexOf(old), next.slot());
        commit(application, before, after, "rotate " + next.describe());
    }

    /** See {@link SealOperations#remove}. */
    public void remove(Application application, String name, SecretBytes secret) {
        RootEntry before = entryToChange(application);
        SealSlot old = slot(before, name);
        List<SealSlot> after = new ArrayList<>(before.slots());
        after.remove(old);
        List<SealSlot> portable =
                after.stream().filter(slot -> slot.type() != SealType.TPM).toList();
        if (portable.isEmpty()) {
            throw Fault.ACTION_PROHIBITED.because(
                    after.isEmpty()
                            ? "the last seal cannot be removed: add another one first"
                            : "with only a TPM, the store and its backups would be lost with this machine: add another seal first");
        }
        if (!anyOpens(portable, secret)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "no other seal has been shown to open the store, not counting TPMs: give a passphrase or"
                            + " enough shares with --secret, or repair a seal (see `ferrohsm seal status`)");
        }
        commit(application, before, after, "remove the " + old.type() + " seal " + name);
    }

    private boolean anyOpens(List<SealSlot> slots, SecretBytes secret) {
        if (secret.length() == 0) {
            return slots.stream().anyMatch(slot -> providers.check(slot).health() == SealOperations.Health.OK);
        }
        try (Ceremony ceremony = new Ceremony(providers, System::nanoTime)) {
            Optional<RootKey> opened = ceremony.enter(slots, secret, "");
            opened.ifPresent(RootKey::close);
            return opened.isPresent();
        }
    }

    private void commit(Application application, RootEntry before, List<SealSlot> slots, String change) {
        RootEntry after = RootEntry.of(slots, root);
        Asker asker = Gate.asker(application);
        StoreConsent consent = StoreConsent.toSealChange(governance, audit, change);
        consent.require(asker);
        consent.record(asker, event -> describe(event, change, after), tx -> {
            if (!after.replace(tx, before)) {
                throw Fault.OPERATION_ACTIVE.because(
                        "somebody else has just changed the seals: check them, and try again");
            }
        });
    }

    /** Completes a record of {@link AuditAction#SEAL_CHANGE}. */
    public static AuditEvent.Builder describe(AuditEvent.Builder event, String change, RootEntry after) {
        event.detail("change", change);
        after.slots()
                .forEach(slot -> event.detail(
                        "seal-" + (after.slots().indexOf(slot) + 1),
                        slot.name() + " " + slot.type() + " " + slot.fingerprint()));
        return event;
    }

    /** Officers can fetch a backup, so a seal of their own would give them the root key. */
    private RootEntry entryToChange(Application application) {
        application.caller().requireOwner("change seals");
        return entry();
    }

    private RootEntry entry() {
        RootEntry entry = RootEntry.parse(new Transactions(store).read(RootKey::wrapped), store.location());
        entry.verify(root, store.location());
        return entry;
    }

    private static SealSlot slot(RootEntry entry, String name) {
        return entry.slot(name)
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because(
                        "the store has no seal named " + name + ": see `ferrohsm seal status`"));
    }
}
