// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientKeyOperations.ClientKey;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.named.Authority;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.Numbers;
import org.ferrohsm.core.named.Settings;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.VersionSettings;

/** Creates a client's keys, and adds the versions that are due by themselves. */
public final class VersionedKeys {

    /** A key to generate. Without a {@code usage}, the type decides. */
    public record NewKey(String label, KeySpec spec, Set<KeyUsage> usage, List<String> tags) {}

    private final NamedKeys named;
    private final VersionReceipts receipts;
    private final NamedLocks locks = new NamedLocks();

    public VersionedKeys(NamedKeys named, VersionReceipts receipts) {
        this.named = named;
        this.receipts = receipts;
    }

    public ClientKey describe(ClientCall caller, String label) {
        return VersionedKey.require(caller, label).describe(caller, named.objects());
    }

    public ClientKey create(ClientCall caller, NewKey request, Conditions conditions) {
        return create(caller, request, Derivation.NONE, AttributeSet.EMPTY, conditions);
    }

    ClientKey create(
            ClientCall caller, NewKey request, Derivation derivation, AttributeSet settings, Conditions conditions) {
        String label = request.label;
        caller.require(Right.CREATE);
        requireLabel(caller, label);
        Set<KeyUsage> uses = uses(request);
        // The stored digests of kept calls depend on this exact text.
        String details = String.join(
                        " ",
                        request.spec.toString(),
                        Boolean.toString(uses.contains(KeyUsage.SIGN)),
                        Boolean.toString(uses.contains(KeyUsage.DECRYPT)),
                        String.join(",", request.tags))
                + (List.of(KeyUsage.SIGN, KeyUsage.DECRYPT).containsAll(uses) ? "" : " " + uses);
        StoredCall order = StoredCall.ofVersion(
                CallStore.NO_REQUEST, Right.CREATE, label, 0, details.getBytes(StandardCharsets.UTF_8));
        Supplier<VersionReceipts.Plan> planner = () -> {
            long number = Numbers.next(NamedKey.read(caller.session().access(), label));
            return new VersionReceipts.Plan(new UUID(0, 0), number, receipts.newId(number));
        };
        Function<VersionReceipts.Plan, CallResult> maker = plan -> {
            NamedKeys.retrying(() -> named.apply(
                    caller.session(),
                    Authority.CLIENT,
                    unused(caller, label),
                    generation(caller, request, derivation, plan.id()).with(settings)));
            return VersionReceipts.made(Right.CREATE, plan.number());
        };
        String idempotencyKey = conditions.idempotencyKey();
        RunningCall.slow();
        locks.with(
                caller.token() + label,
                () -> idempotencyKey.isEmpty()
                        ? maker.apply(planner.get())
                        : receipts.once(
                                caller, receipts.placeOf(caller, idempotencyKey, order), order, planner, maker));
        return describe(caller, label);
    }

    /** Vault's {@code encrypt} creates its key. Nobody has asked for this one, so it must not take the place of another. */
    public void createMissing(ClientCall caller, String label, String type, Derivation derivation) {
        if (!caller.has(Right.CREATE) || !caller.sees(label)) {
            VersionedKey.require(caller, label);
            return;
        }
        RunningCall.slow();
        locks.run(
                caller.token() + label,
                () -> NamedKeys.retrying(() -> {
                    NamedKey key = NamedKey.read(caller.session().access(), label);
                    if (VersionedKey.find(caller, label).isPresent()) {
                        return false;
                    }
                    requireCreatable(caller, key, type);
                    NewKey request = new NewKey(label, KeySpec.parse(type), Set.of(), List.of());
                    named.apply(
                            caller.session(),
                            Authority.CLIENT,
                            key,
                            generation(caller, request, derivation, receipts.newId(1)));
                    return true;
                }));
    }

    private void requireCreatable(ClientCall caller, NamedKey key, String type) {
        KeyKinds.checkLabel(key.name());
        String refusal = "there is no key with that label to use, and encrypt does not create one ";
        if (!key.objects().isEmpty()) {
            throw Fault.KEY_HANDLE_INVALID.because(
                    refusal
                            + "while something else has the label, such as a key in the trash or the archive: bring that back, or create the key");
        }
        if (named.governance().activePolicy(caller.token()) != null) {
            throw Fault.KEY_HANDLE_INVALID.because(
                    refusal + "under a policy, because it would lack the tags of its rules: create the key first");
        }
        if (KeySpec.parse(type).type() != KeyType.AES) {
            throw Fault.KEY_HANDLE_INVALID.because(refusal + "of another type than AES: create the key first");
        }
    }

    /** The client's key, after the rotation that its period calls for. Of several nodes, one makes it and the others find it made. */
    VersionedKey upToDate(ClientCall caller, String label) {
        VersionedKey versionedKey = VersionedKey.require(caller, label);
        ClientKeyVersion newest = versionedKey.newest();
        long period = TimeUnit.SECONDS.toMillis(VersionSettings.rotateAfter(newest.attributes()));
        // A version that a wrong clock has dated far ahead is due too, or it would stay until then.
        if (period == 0
                || Math.abs(named.clock().millis() - newest.stored()) < period
                || whyPaused(caller, versionedKey).isPresent()) {
            return versionedKey;
        }
        addVersionAfter(caller, newest, Change.addScheduledVersion());
        return VersionedKey.require(caller, label);
    }

    /** Why the key does not rotate by itself at present. */
    Optional<String> whyPaused(ClientCall caller, VersionedKey versionedKey) {
        return versionedKey.claimants().size() != 1
                ? Optional.of("it has no current version, or several: see `ferrohsm doctor --keys`")
                : Settings.objection(
                        named,
                        caller.session(),
                        versionedKey.newest().open(caller.session().access()));
    }

    /** Adds a version unless there already is a newer one than {@code key}. That takes nothing away, so the caller needs no right to it. */
    void addVersionAfter(ClientCall caller, ClientKeyVersion key, Change addition) {
        // Nobody has asked for this version. So while it cannot be stored or saved, the old one goes on,
        // and a later call tries again.
        if (caller.session().access().saving().isStalled() || named.areChangesHeld()) {
            return;
        }
        try {
            addVersion(caller, key, addition);
        } catch (HsmException e) {
            if (e.reason()
                    .filter(Set.of(Reason.NOT_SAVED, Reason.WRONG_STATE)::contains)
                    .isEmpty()) {
                throw e;
            }
        }
    }

    private void addVersion(ClientCall caller, ClientKeyVersion key, Change addition) {
        RunningCall.slow();
        locks.run(
                caller.token() + key.label(),
                () -> NamedKeys.retrying(() -> VersionedKey.find(caller, key.label())
                        .filter(versionedKey -> versionedKey.newest().id().equals(key.id()))
                        .map(versionedKey ->
                                named.apply(caller.session(), Authority.TOKEN, versionedKey.whole(caller), addition))));
    }

    /** The name of a new key. It may have older versions, but no current one. */
    static NamedKey unused(ClientCall caller, String label) {
        NamedKey key = NamedKey.read(caller.session().access(), label);
        if (!key.claimants().isEmpty()
                || (key.versions().isEmpty() && !VersionedKey.publicOnly(key).isEmpty())) {
            throw Reason.LABEL_TAKEN.because("a key with that label already exists");
        }
        return key;
    }

    private static Set<KeyUsage> uses(NewKey request) {
        Set<KeyUsage> uses = KeyKinds.chosen(
                request.usage, KeyKinds.clientUses(request.spec.type()), "a key of type " + request.spec);
        // Not every profile keeps a key from decrypting what it has wrapped.
        if (uses.contains(KeyUsage.UNWRAP) && uses.size() > 1) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("a key that unwraps can have no other usage");
        }
        return uses;
    }

    private static Change generation(ClientCall caller, NewKey wanted, Derivation derivation, byte[] id) {
        KeyType type = wanted.spec.type();
        return KeyKinds.generation(
                wanted.label,
                wanted.spec,
                uses(wanted),
                wanted.tags,
                DerivedUses.restrict(caller.session(), Template.builder().put(Cka.CKA_ID, id), type, derivation),
                DerivedUses.restrict(caller.session(), Template.builder(), type, derivation));
    }

    /** Requires a label that the client can give to a new key. */
    static void requireLabel(ClientCall caller, String label) {
        KeyKinds.checkLabel(label);
        if (!caller.sees(label)) {
            throw caller.refuse("cannot have a key with that label");
        }
    }
}
