// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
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
import org.ferrohsm.core.seal.ShareHolders;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.seal.provider.SealProviders;
import org.ferrohsm.core.seal.provider.ShareDigests;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreWriter;

/** Changes the seals of an open store. Providers are called outside transactions, so programs never wait for them. */
public final class SealService implements AutoCloseable {
    /** With the rest of a change's description, this is as much as approvers are shown. */
    private static final int LONGEST_HOLDERS = 300;

    private final LayeredStore store;
    private final Clock clock;
    private final SealProviders providers;
    private final SealReview review;
    private final SealChanges changes;
    private final RootRotation rotation;

    /** The result of each seal's last check, by its name and its key. */
    private final Map<String, SealOperations.Health> checked = new ConcurrentHashMap<>();

    private final Map<String, Long> holdersChecked = new ConcurrentHashMap<>();

    /** Collects shares for a root key that another node has rotated. */
    private final Ceremony unsealing;

    public SealService(
            LayeredStore store,
            SealReview review,
            Function<String, StorePolicyEnforcer> enforcer,
            AuditLog audit,
            Clock clock,
            LongSupplier nanos,
            SecureRandom random) {
        this.store = store;
        this.review = review;
        this.clock = clock;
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
        add(application, name, type, List.of(), (chosen, root) -> providers.create(name, chosen, secret, root));
    }

    /** See {@link SealOperations#addElsewhere}. */
    public void addElsewhere(Application application, String name) {
        add(
                application,
                name,
                Optional.empty(),
                List.of(),
                (chosen, root) -> providers.createElsewhere(name, chosen, root));
    }

    private void add(
            Application application,
            String name,
            Optional<String> type,
            List<String> holders,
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
        commit(application, keys, after, "add", added, holders);
    }

    /** See {@link SealOperations#rotate}. */
    public void rotate(Application application, String name, SecretBytes secret) {
        rotate(application, name, List.of(), secret);
    }

    /** See {@link SealOperations#putShares}. */
    public void putShares(
            Application application, String name, boolean replaces, List<String> holders, SecretBytes shares) {
        if (String.join(", ", holders).length() > LONGEST_HOLDERS) {
            throw Fault.ARGUMENTS_BAD.because("the holders' names are too long to show to approvers: use "
                    + LONGEST_HOLDERS + " characters or fewer in all");
        }
        if (replaces) {
            sharesSeal(changes.keysToChange(application).entry(), name);
            rotate(application, name, holders, shares);
        } else {
            add(
                    application,
                    name,
                    Optional.of(SealType.SHARES.toString()),
                    holders,
                    (type, root) -> providers.create(name, type, shares, root));
        }
    }

    /** See {@link SealOperations#holders}. */
    public Optional<ShareHolders> holders(String name) {
        return changes.keys()
                .entry()
                .slot(name)
                .flatMap(seal -> new UncheckedStore(store).read(tx -> ShareHolders.read(tx, seal)));
    }

    /** When this process last compared the holders of each seal with the log, by the seal's fingerprint. The caller updates it. */
    public Map<String, Long> holdersChecked() {
        return holdersChecked;
    }

    /** See {@link SealOperations#nameHolders}. */
    public void nameHolders(Application application, String name, List<String> holders) {
        SealSlot seal = sharesSeal(changes.keysToChange(application).entry(), name);
        Optional<ShareHolders> stored = holders(name);
        if (stored.filter(known -> !known.names().isEmpty()).isPresent()) {
            throw Fault.ACTION_PROHIBITED.because("the seal " + name
                    + " has holders already: other holders need new shares, from `ferrohsm seal rotate`");
        }
        noteHolders(
                name,
                stored,
                ShareDigests.holders(
                        seal, holders, stored.map(ShareHolders::since).orElse(0L)));
    }

    /** Replaces what is {@code stored} about the holders of a seal, unless somebody else has changed that or the seal meanwhile. */
    public void noteHolders(String name, Optional<ShareHolders> stored, ShareHolders next) {
        new UncheckedStore(store).write(tx -> {
            store.keys()
                    .entry()
                    .slot(name)
                    .filter(seal -> seal.fingerprint().equals(next.fingerprint())
                            && ShareHolders.read(tx, seal).equals(stored))
                    .ifPresent(seal -> next.write(tx, seal));
            return next;
        });
    }

    private static SealSlot sharesSeal(RootEntry entry, String name) {
        SealSlot seal = slot(entry, name);
        if (seal.type() != SealType.SHARES) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the " + seal.type() + " seal " + name + " has no shares, and so no holders");
        }
        return seal;
    }

    private void rotate(Application application, String name, List<String> holders, SecretBytes secret) {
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
        commit(application, keys, after, "rotate", next, holders);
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
        commit(
                application,
                keys,
                after,
                "remove the " + old.type() + " seal " + name,
                tx -> ShareHolders.remove(tx, old));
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

    private void commit(
            Application application,
            RootKeys before,
            List<SealSlot> slots,
            String verb,
            SealProviders.NewSeal seal,
            List<String> holders) {
        ShareHolders held = ShareDigests.holders(seal.slot(), holders, clock.millis());
        commit(
                application,
                before,
                slots,
                verb + " " + seal.describe() + held.describe(),
                tx -> held.write(tx, seal.slot()));
    }

    private void commit(
            Application application, RootKeys before, List<SealSlot> slots, String change, Consumer<StoreWriter> also) {
        changes.commit(
                application, before.entry(), before.entry().with(slots, before.current()), change, List.of(), also);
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
