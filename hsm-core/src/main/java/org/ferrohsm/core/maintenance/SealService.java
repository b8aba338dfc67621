// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.StorePolicyEnforcer;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.seal.provider.SealProviders;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.token.UncheckedStore;

/** Changes the seals of an open store. Providers are called outside transactions, so programs never wait for them. */
public final class SealService implements AutoCloseable {
    private final LayeredStore store;
    private final SealProviders providers;
    private final SealReview review;
    private final SealChanges changes;
    private final RootRotation rotation;

    /** The result of each seal's last check, by its name and its key. */
    private final Map<String, SealOperations.Health> checked = new ConcurrentHashMap<>();

    /** Collects shares for a root key that another node has rotated. */
    private final Ceremony unsealing;

    public SealService(
            LayeredStore store,
            SealReview review,
            Function<String, StorePolicyEnforcer> enforcer,
            AuditLog audit,
            LongSupplier nanos,
            SecureRandom random) {
        this.store = store;
        this.review = review;
        providers = review.providers();
        changes = new SealChanges(store, enforcer, audit);
        rotation = new RootRotation(changes, review, random);
        unsealing = new Ceremony(providers, nanos);
    }

    /** See {@link LayeredStore#isKeyMissing}. */
    public boolean isKeyMissing() {
        return store.isKeyMissing();
    }

    public RootRotation rotation() {
        return rotation;
    }

    public SealOperations.Status status() {
        Optional<RootEntry> unopened = unopened();
        return new SealOperations.Status(
                unopened.isPresent(),
                unsealing.progress(unopened.orElseGet(() -> changes.keys().entry())));
    }

    /** See {@link SealOperations#unseal}: an open store is sealed again if it cannot get a new root key. */
    public SealOperations.Status unseal(Caller caller, SecretBytes secret) {
        synchronized (unsealing) {
            unopened()
                    .ifPresent(entry -> unsealing
                            .enter(entry.slots(), secret, caller.account())
                            .ifPresent(root -> {
                                try (root) {
                                    store.offer(root.verifying(entry, store.location()));
                                }
                                unsealing.close();
                                changes.audit()
                                        .append(AuditEvent.of(AuditAction.UNSEAL)
                                                .actor(caller.actor())
                                                .detail("seal", unsealing.outcome())
                                                .build());
                            }));
        }
        return status();
    }

    private Optional<RootEntry> unopened() {
        return new UncheckedStore(store).read(tx -> store.unopenedSeals());
    }

    /** See {@link SealOperations#check}. */
    public List<SealOperations.Check> check() {
        unsealing.forgetExpired();
        // Without the root key, the store's own clients cannot be looked up.
        return unopened()
                .map(entry -> entry.slots().stream().map(providers::check))
                .orElseGet(() -> slots().stream().map(this::check))
                .toList();
    }

    private SealOperations.Check check(SealSlot slot) {
        SealOperations.Check check = review.check(slot);
        checked.put(keyOf(slot), check.health());
        return check;
    }

    private static String keyOf(SealSlot slot) {
        return slot.name() + " " + slot.fingerprint();
    }

    /** See {@link ServiceOperations#sealStates}. Only a seal that has never been checked is tried now. */
    public List<ServiceOperations.SealState> states() {
        List<ServiceOperations.SealState> states = new ArrayList<>();
        for (SealSlot slot : slots()) {
            SealOperations.Health health = Objects.requireNonNullElseGet(
                    checked.get(keyOf(slot)), () -> check(slot).health());
            if (health == SealOperations.Health.OK || health == SealOperations.Health.FAILED) {
                states.add(new ServiceOperations.SealState(
                        slot.name(),
                        health == SealOperations.Health.OK,
                        providers.expiry(slot).map(Instant::toEpochMilli)));
            }
        }
        return states;
    }

    /** See {@link SealOperations#recovery}. */
    public List<SealOperations.Recovery> recovery() {
        return review.recovery(slots());
    }

    /** The files on this machine whose secrets open one of the seals that have such a type. */
    public List<Path> secretFiles(Predicate<SealType> types) {
        return slots().stream()
                .filter(slot -> types.test(slot.type()))
                .flatMap(slot -> providers.secretFiles(slot).stream())
                .toList();
    }

    /** See {@link SealOperations#warnings}. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(review.warnings(slots()));
        if (!providers.pin().accepts(changes.keys().current())) {
            warnings.add(
                    "the root key has been rotated since seal.root was set, so this machine would refuse the store after a restart: give it the new fingerprint");
        }
        return warnings;
    }

    /** See {@link SealOperations#rootFingerprint}. */
    public String rootFingerprint() {
        return changes.keys().current().fingerprint();
    }

    private List<SealSlot> slots() {
        return changes.keys().entry().slots();
    }

    /** See {@link SealOperations#add}. */
    public void add(Application application, String name, Optional<String> type, SecretBytes secret) {
        add(application, name, type, (chosen, root) -> providers.create(name, chosen, secret, root));
    }

    /** See {@link SealOperations#addElsewhere}. */
    public void addElsewhere(Application application, String name) {
        add(application, name, Optional.empty(), (chosen, root) -> providers.createElsewhere(name, chosen, root));
    }

    private void add(
            Application application,
            String name,
            Optional<String> type,
            BiFunction<SealType, RootKey, SealProviders.NewSeal> maker) {
        RootKeys keys = changes.keysToChange(application);
        RootEntry before = keys.entry();
        if (before.slot(name).isPresent()) {
            throw Fault.ARGUMENTS_BAD.because("the store already has a seal named " + name
                    + ": choose another name, or use `ferrohsm seal rotate`");
        }
        if (before.slots().size() == RootEntry.MAX_SEALS) {
            throw Fault.ARGUMENTS_BAD.because("a store can have " + RootEntry.MAX_SEALS + " seals: remove one first");
        }
        SealType chosen = providers.typeOf(name, type);
        review.requireIndependent(name, chosen);
        SealProviders.NewSeal added = maker.apply(chosen, keys.current());
        List<SealSlot> after = new ArrayList<>(before.slots());
        after.add(added.slot());
        commit(application, keys, after, "add " + added.describe());
    }

    /** See {@link SealOperations#rotate}. */
    public void rotate(Application application, String name, SecretBytes secret) {
        RootKeys keys = changes.keysToChange(application);
        RootEntry before = keys.entry();
        SealSlot old = slot(before, name);
        review.requireIndependent(name, old.type());
        SealProviders.NewSeal next = providers.replace(old, secret, keys.current());
        if (next.slot().fingerprint().equals(old.fingerprint())) {
            throw Fault.ARGUMENTS_BAD.because("the key in " + next.location()
                    + " is never overwritten, because backups and other stores may need it:"
                    + " run `ferrohsm seal add NEW --type " + old.type() + "`, then remove the seal " + name);
        }
        List<SealSlot> after = new ArrayList<>(before.slots());
        after.set(after.indexOf(old), next.slot());
        commit(application, keys, after, "rotate " + next.describe());
    }

    /** See {@link SealOperations#remove}. */
    public void remove(Application application, String name, SecretBytes secret) {
        RootKeys keys = changes.keysToChange(application);
        RootEntry before = keys.entry();
        SealSlot old = slot(before, name);
        List<SealSlot> after = new ArrayList<>(before.slots());
        after.remove(old);
        List<SealSlot> portable =
                after.stream().filter(slot -> slot.type().isPortable()).toList();
        if (portable.isEmpty()) {
            throw Fault.ACTION_PROHIBITED.because(
                    after.isEmpty()
                            ? "the last seal cannot be removed: add another one first"
                            : "with only a TPM or a credential, or seals that need evidence, the store and its backups would be lost with this machine: add another seal first");
        }
        if (!anyOpens(portable, secret)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "no other seal has been shown to open the store, not counting TPMs and credentials, or seals that need evidence: give a passphrase or"
                            + " enough shares with --secret, or repair a seal (see `ferrohsm seal status`)");
        }
        commit(application, keys, after, "remove the " + old.type() + " seal " + name);
    }

    private boolean anyOpens(List<SealSlot> slots, SecretBytes secret) {
        if (secret.length() == 0) {
            return slots.stream().anyMatch(slot -> review.check(slot).health() == SealOperations.Health.OK);
        }
        try (Ceremony ceremony = new Ceremony(providers, System::nanoTime)) {
            Optional<RootKey> opened = ceremony.enter(slots, secret, "");
            opened.ifPresent(RootKey::close);
            return opened.isPresent();
        }
    }

    private void commit(Application application, RootKeys before, List<SealSlot> slots, String change) {
        changes.commit(application, before.entry(), before.entry().with(slots, before.current()), change, List.of());
    }

    /** Completes a record of {@link AuditAction#SEAL_CHANGE}. */
    public static AuditEvent.Builder describe(AuditEvent.Builder event, String change, RootEntry after) {
        event.detail("change", change).detail("root-key", after.version());
        after.slots()
                .forEach(slot -> event.detail(
                        "seal-" + (after.slots().indexOf(slot) + 1),
                        slot.name() + " " + slot.type() + " " + slot.fingerprint()));
        return event;
    }

    @Override
    public void close() {
        unsealing.close();
    }

    private static SealSlot slot(RootEntry entry, String name) {
        return entry.slot(name)
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because(
                        "the store has no seal named " + name + ": see `ferrohsm seal status`"));
    }
}
