// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.lifecycle.ClientChanges;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.PolicyTags;

/** Creates and rotates a client's keys. */
public final class KeyRings {
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    /** A key to generate. If neither {@code signs} nor {@code decrypts} is set, the type decides. */
    public record KeyRequest(String label, String type, boolean signs, boolean decrypts, List<String> tags) {}

    /** The restrictions that a new version inherits. */
    private static final List<Long> INHERITED = List.of(
            PolicyTags.ATTRIBUTE,
            Cka.CKA_ALLOWED_MECHANISMS,
            Cka.CKA_ALWAYS_AUTHENTICATE,
            Cka.CKA_DESTROYABLE,
            Cka.CKA_COPYABLE,
            Cka.CKA_MODIFIABLE);

    private final KeyService keys;
    private final ObjectService objects;
    private final ClientChanges changes;
    private final VersionReceipts receipts;
    private final NamedLocks locks = new NamedLocks();

    public KeyRings(KeyService keys, ObjectService objects, ClientChanges changes, VersionReceipts receipts) {
        this.keys = keys;
        this.objects = objects;
        this.changes = changes;
        this.receipts = receipts;
    }

    public KeyInfo describe(ClientCall caller, String label) {
        return KeyRing.require(caller, label).info(caller, objects);
    }

    public KeyInfo create(ClientCall caller, KeyRequest request, Conditions conditions) {
        String label = request.label;
        caller.require(Right.CREATE);
        requireLabel(caller, label);
        RingType type = RingType.named(request.type);
        boolean cipher = type == RingType.AES;
        if (cipher ? request.signs : (request.decrypts && type != RingType.RSA)) {
            throw Fault.KEY_TYPE_INCONSISTENT.because(
                    "a key of type " + request.type + " cannot " + (cipher ? "sign" : "encrypt"));
        }
        Template.Builder restrictions = Template.builder();
        if (!request.tags.isEmpty()) {
            restrictions.put(PolicyTags.ATTRIBUTE, String.join(",", request.tags));
        }
        KeyRequest wanted = new KeyRequest(
                label,
                request.type,
                request.signs || !(request.decrypts || cipher),
                request.decrypts || cipher,
                request.tags);
        String details = String.join(
                " ",
                request.type,
                Boolean.toString(wanted.signs),
                Boolean.toString(wanted.decrypts),
                String.join(",", request.tags));
        return once(
                caller,
                conditions,
                KeyCall.of(Right.CREATE, label, 0, details.getBytes(StandardCharsets.UTF_8), new byte[0]),
                () -> new VersionReceipts.Plan(new UUID(0, 0), 1, receipts.newId(1)),
                plan -> {
                    if (KeyRing.find(caller, label).isPresent()
                            || !generate(caller, wanted, 1, plan.id(), restrictions)) {
                        throw Fault.OPERATION_ACTIVE.because("a key with that label already exists");
                    }
                });
    }

    public KeyInfo rotate(ClientCall caller, String label, Conditions conditions) {
        caller.require(Right.ROTATE);
        return once(
                caller,
                conditions,
                KeyCall.of(Right.ROTATE, label, 0, new byte[0], new byte[0]),
                () -> {
                    RingKey newest =
                            rotatable(caller, label).matching(conditions).newest();
                    return new VersionReceipts.Plan(newest.id(), newest.number() + 1, new byte[0]);
                },
                plan -> {
                    // A stored plan can be older than the client's present rights.
                    rotatable(caller, label);
                    changes.rotate(caller.session(), label, plan.replaces());
                });
    }

    private KeyInfo once(
            ClientCall caller,
            Conditions conditions,
            KeyCall call,
            Supplier<VersionReceipts.Plan> planner,
            Consumer<VersionReceipts.Plan> maker) {
        RunningCall.slow();
        return locks.with(caller.token() + call.key(), () -> {
            receipts.once(caller, conditions, call, planner, maker);
            return describe(caller, call.key());
        });
    }

    private static KeyRing rotatable(ClientCall caller, String label) {
        KeyRing ring = KeyRing.require(caller, label);
        AttributeSet newest = ring.newest().attributes();
        if (!newest.flag(Cka.CKA_SIGN) && !newest.flag(Cka.CKA_DECRYPT)) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("only keys that sign or decrypt can be rotated");
        }
        return ring;
    }

    public void retireBelow(ClientCall caller, String label, long version) {
        caller.require(Right.ROTATE);
        KeyRing ring = KeyRing.require(caller, label);
        if (version > ring.newest().number()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the newest version is " + ring.newest().number() + ", and it must stay in use");
        }
        changes.retire(
                caller.session(),
                ring.versions().headMap(version).values().stream()
                        .map(key -> caller.session().access().open(key.handle(), Fault.KEY_HANDLE_INVALID))
                        .toList());
    }

    /** Leaves the older versions as they are. */
    public KeyInfo addVersion(ClientCall caller, String label) {
        caller.require(Right.ROTATE);
        RunningCall.slow();
        return locks.with(caller.token() + label, () -> {
            extend(caller, rotatable(caller, label));
            return describe(caller, label);
        });
    }

    /** Adds a version unless there already is a newer one than {@code key}. That takes nothing away, so the caller needs no right to it. */
    void addVersionAfter(ClientCall caller, RingKey key) {
        RunningCall.slow();
        locks.run(
                caller.token() + key.label(),
                () -> KeyRing.find(caller, key.label())
                        .filter(ring -> ring.newest().id().equals(key.id()))
                        .ifPresent(ring -> extend(caller, ring)));
    }

    private void extend(ClientCall caller, KeyRing ring) {
        KeyInfo before = ring.info(caller, objects);
        Template.Builder restrictions = Template.builder();
        ring.newest().attributes().asMap().forEach((type, value) -> {
            if (INHERITED.contains(type) && value.length() > 0) {
                restrictions.put(type, value);
            }
        });
        long number = ring.newest().number() + 1;
        generate(
                caller,
                new KeyRequest(before.label(), before.type(), before.signs(), before.decrypts(), before.tags()),
                number,
                receipts.newId(number),
                restrictions);
    }

    /** Returns false if another process has made this version first. */
    private boolean generate(ClientCall caller, KeyRequest like, long number, byte[] id, Template.Builder secret) {
        RingType type = RingType.named(like.type());
        Template.Builder open = type.isSecret() ? secret : Template.builder();

        Stream.of(secret, open)
                .distinct()
                .forEach(half -> half.put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_LABEL, like.label())
                        .put(Cka.CKA_ID, id)
                        .put(Cka.CKA_DERIVE, false));
        secret.put(Cka.CKA_PRIVATE, true)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_EXTRACTABLE, false)
                .put(Cka.CKA_SIGN, like.signs())
                .put(Cka.CKA_DECRYPT, like.decrypts())
                .put(Cka.CKA_UNWRAP, false);
        open.put(Cka.CKA_VERIFY, like.signs())
                .put(Cka.CKA_ENCRYPT, like.decrypts())
                .put(Cka.CKA_WRAP, false);
        Template sized = type.sized(open, like.type());
        MechanismCall generator = MechanismCall.of(type.generator);
        List<Long> made;
        if (type.isSecret()) {
            made = List.of(keys.generate(caller.session(), generator, sized));
        } else {
            KeyPairHandles pair = keys.generatePair(caller.session(), generator, sized, secret.build());
            made = List.of(pair.privateKey(), pair.publicKey());
        }
        boolean first = made.contains(
                KeyRing.require(caller, like.label()).version(number).handle());
        if (!first) {
            made.forEach(handle -> objects.destroy(caller.session(), handle));
        }
        return first;
    }

    /** Requires a label that the client can give to a new key. */
    static void requireLabel(ClientCall caller, String label) {
        if (!LABEL.matcher(label).matches()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a label can have up to 128 letters, digits, dots, dashes and underscores, and begins with a letter or digit");
        }
        if (!caller.sees(label)) {
            throw caller.refuse("cannot have a key with that label");
        }
    }
}
