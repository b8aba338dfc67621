// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;
import org.ferrohsm.core.admin.ServiceOperations.KeyPage;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.MechanismCall;
import org.ferrohsm.core.object.PolicyTags;
import org.ferrohsm.core.object.VersionId;
import org.ferrohsm.core.quota.RunningCall;
import org.ferrohsm.core.service.KeyPairHandles;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.store.api.StoreException;

/** Lists, creates and rotates a client's keys. */
public final class KeyRings {
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    private static final int MAX_PAGE = 1000;

    /** Bounds the work for one page, however few keys match. */
    private static final int MAX_OPENED = 2000;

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
    private final Clock clock;
    private final SecureRandom random;
    private final NamedLocks locks = new NamedLocks();

    public KeyRings(KeyService keys, ObjectService objects, Clock clock, SecureRandom random) {
        this.keys = keys;
        this.objects = objects;
        this.clock = clock;
        this.random = random;
    }

    public KeyInfo describe(ClientCall caller, String label) {
        return KeyRing.require(caller, label).info();
    }

    public KeyPage list(ClientCall caller, String search, long from, long limit) {
        if (from < 0 || limit < 1 || limit > MAX_PAGE) {
            throw Fault.ARGUMENTS_BAD.because("a page can have 1 to " + MAX_PAGE + " keys");
        }
        TokenAccess access = caller.session().access();
        long[] handles = caller.client().keys().isEmpty() ? new long[0] : KeyRing.search(access, Template.EMPTY);
        List<KeyInfo> found = new ArrayList<>();
        long at = from;
        while (at < handles.length && at - from < MAX_OPENED && found.size() < limit) {
            listed(caller, handles[(int) at++], search).ifPresent(found::add);
        }
        return new KeyPage(found, at < handles.length ? Optional.of(at) : Optional.empty());
    }

    /** A key is listed where its newest version is. A damaged one is recorded and left out, so that it does not hide the others. */
    private static Optional<KeyInfo> listed(ClientCall caller, long handle, String search) {
        try {
            return KeyRing.open(caller.session().access(), handle)
                    .filter(key -> matches(key, search))
                    .flatMap(key -> KeyRing.find(caller, key.label()))
                    .filter(ring -> ring.newest().handle() == handle)
                    .map(KeyRing::info);
        } catch (HsmException e) {
            if (e.fault() != Fault.DEVICE_ERROR || e.getCause() instanceof StoreException) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static boolean matches(RingKey key, String search) {
        String text = key.label() + " " + key.type().nameOf(key.attributes()) + " "
                + String.join(" ", PolicyTags.of(key.attributes()));
        return text.toLowerCase(Locale.ROOT).contains(search.toLowerCase(Locale.ROOT));
    }

    public KeyInfo create(
            ClientCall caller, String label, String typeName, boolean signs, boolean decrypts, List<String> tags) {
        caller.require(Right.CREATE);
        requireLabel(caller, label);
        RingType type = RingType.named(typeName);
        boolean cipher = type == RingType.AES;
        if (cipher ? signs : (decrypts && type != RingType.RSA)) {
            throw Fault.KEY_TYPE_INCONSISTENT.because(
                    "a key of type " + typeName + " cannot " + (cipher ? "sign" : "encrypt"));
        }
        Template.Builder restrictions = Template.builder();
        if (!tags.isEmpty()) {
            restrictions.put(PolicyTags.ATTRIBUTE, String.join(",", tags));
        }
        KeyInfo wanted =
                new KeyInfo(label, typeName, signs || !(decrypts || cipher), decrypts || cipher, tags, List.of());
        RunningCall.slow();
        return locks.with(caller.token() + label, () -> {
            if (KeyRing.find(caller, label).isPresent() || !generate(caller, wanted, 1, restrictions)) {
                throw Fault.OPERATION_ACTIVE.because("a key with that label already exists");
            }
            return describe(caller, label);
        });
    }

    public KeyInfo rotate(ClientCall caller, String label) {
        caller.require(Right.ROTATE);
        RunningCall.slow();
        return locks.with(caller.token() + label, () -> {
            KeyRing ring = KeyRing.require(caller, label);
            KeyInfo before = ring.info();
            if (!before.signs() && !before.decrypts()) {
                throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("only keys that sign or decrypt can be rotated");
            }
            Template.Builder restrictions = Template.builder();
            ring.newest().attributes().asMap().forEach((type, value) -> {
                if (INHERITED.contains(type) && value.length() > 0) {
                    restrictions.put(type, value);
                }
            });
            generate(caller, before, ring.newest().number() + 1, restrictions);
            return describe(caller, label);
        });
    }

    /** Returns false if another process has made this version first. */
    private boolean generate(ClientCall caller, KeyInfo like, long number, Template.Builder secret) {
        RingType type = RingType.named(like.type());
        Template.Builder open = type.isSecret() ? secret : Template.builder();
        byte[] id = VersionId.next(number, clock, random);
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
