// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyOrder;
import org.ferrohsm.core.admin.KeyOrder.Wrapped;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.Authority;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.mechanism.family.PublicKeyFile;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.VersionSettings;
import org.ferrohsm.crypto.primitive.HostJce;

/** Imports the keys that clients have wrapped for the token, and public keys by themselves. */
record KeyImports(NamedKeys named) {
    /** No client can see or create a key with this label. */
    static final String WRAPPING_KEY = "transit/wrapping-key";

    private static final int WRAPPING_BITS = 4096;

    byte[] wrappingKey(ClientCall caller) {
        caller.require(Right.UNWRAP);
        return NamedKeys.retrying(() -> {
            NamedKey key = NamedKey.read(caller.session().access(), WRAPPING_KEY);
            if (key.claimants().isEmpty()) {
                RunningCall.slow();
                named.apply(caller.session(), Authority.CLIENT, key, wrappingKeyPair());
            }
            return unwrapper(caller).attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        });
    }

    private static Change wrappingKeyPair() {
        Template.Builder secret = Template.builder()
                .put(Cka.CKA_PRIVATE, true)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_EXTRACTABLE, false)
                .put(Cka.CKA_SIGN, false)
                .put(Cka.CKA_DECRYPT, false)
                .put(Cka.CKA_UNWRAP, true)
                .put(Cka.CKA_ALLOWED_MECHANISMS, onlyMechanism())
                .put(Cka.CKA_UNWRAP_TEMPLATE, staysInside());
        Template open = Template.builder()
                .put(Cka.CKA_MODULUS_BITS, WRAPPING_BITS)
                .put(Cka.CKA_PRIVATE, true)
                .put(Cka.CKA_VERIFY, false)
                .put(Cka.CKA_ENCRYPT, false)
                .build();
        return Change.of(
                NamedChange.generate(WRAPPING_KEY, Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN, secret.build(), Optional.of(open)));
    }

    private static AttributeValue onlyMechanism() {
        return AttributeValue.ofMechanisms(Ckm.CKM_RSA_AES_KEY_WRAP);
    }

    private static AttributeValue staysInside() {
        return AttributeValue.of(Template.builder()
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_EXTRACTABLE, false)
                .build());
    }

    /** Whoever has the PIN can store a key under the label, and must not be able to read what is sent to it. */
    private static HsmObject unwrapper(ClientCall caller) {
        HsmObject key = NamedKey.read(caller.session().access(), WRAPPING_KEY)
                .current()
                .map(Version::key)
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because(
                        "the token has no wrapping key: get it first, and wrap the key with it"));
        AttributeSet attributes = key.attributes();
        if (!attributes.flag(Cka.CKA_LOCAL)
                || !attributes.flag(Cka.CKA_NEVER_EXTRACTABLE)
                || !onlyMechanism().equals(attributes.get(Cka.CKA_ALLOWED_MECHANISMS))
                || !staysInside().equals(attributes.get(Cka.CKA_UNWRAP_TEMPLATE))) {
            throw Fault.OPERATION_ACTIVE.because(
                    "the key labelled " + WRAPPING_KEY + " is not one that the token made for imports: rename it");
        }
        return key;
    }

    void create(ClientCall caller, KeyOrder order, AttributeSet settings) {
        caller.require(Right.CREATE);
        caller.require(Right.UNWRAP);
        VersionedKeys.requireLabel(caller, order.label());
        KeySpec spec = KeySpec.parse(order.type());
        Change change = order.wrapped()
                .map(wrapped ->
                        unwrap(caller, wrapped, template(caller, spec.type(), order.derivation(), id(wrapped)), key -> {
                            requireType(key, spec);
                            return publicHalf(caller, key, order.derivation());
                        }))
                .orElseGet(() -> publicKey(caller, order, spec));
        AttributeSet marked = settings.toBuilder()
                .put(VersionSettings.ALLOWS_ROTATION, order.allowsRotation())
                .build();
        NamedKeys.retrying(() -> named.apply(
                caller.session(), Authority.CLIENT, VersionedKeys.unused(caller, order.label()), change.with(marked)));
    }

    private Change publicKey(ClientCall caller, KeyOrder order, KeySpec spec) {
        if (spec.type().isSecret() || order.derivation() != Derivation.NONE) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("a key of this type, or a derived one, has no public key");
        }
        Template template = usable(PublicKeyFile.template(order.publicKey().orElseThrow()), spec.type() == KeyType.RSA)
                .put(Cka.CKA_PRIVATE, true)
                .build();
        try (HsmObject trial = named.objects().build(caller.session(), template)) {
            requireType(trial, spec);
        }
        return Change.addPublicKey(template);
    }

    /** The new version takes after the newest. A public key by itself gets its private half instead. */
    void addVersion(ClientCall caller, String label, Wrapped wrapped) {
        caller.require(Right.ROTATE);
        caller.require(Right.UNWRAP);
        VersionedKey versionedKey = VersionedKey.require(caller, label);
        ClientKeyVersion newest = versionedKey.version(0);
        AttributeSet model = newest.attributes();
        if (!model.contains(VersionSettings.ALLOWS_ROTATION)) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the key's newest version was not imported through this API: rotate it, or use `ferrohsm key import`");
        }
        if (versionedKey.versions().stream()
                .anyMatch(each -> Arrays.equals(each.attributes().bytes(Cka.CKA_ID), id(wrapped)))) {
            throw Fault.ARGUMENTS_BAD.because("this ciphertext has already been imported as a version of the key");
        }
        Template.Builder template = template(
                caller,
                newest.type(),
                newest.derivation(),
                newest.isPublicOnly() ? model.bytes(Cka.CKA_ID) : id(wrapped));
        Change change = unwrap(caller, wrapped, template, key -> {
            requireType(key, KeySpec.of(model));
            if (newest.isPublicOnly()
                    && !Arrays.equals(newest.publicKey(), key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO))) {
                throw Fault.TEMPLATE_INCONSISTENT.because(
                        "the private key does not belong to the public key that has this name");
            }
            return newest.isPublicOnly() ? Optional.empty() : publicHalf(caller, key, newest.derivation());
        });
        AttributeSet settings = AttributeSet.builder()
                .put(VersionSettings.ALLOWS_ROTATION, VersionSettings.allowsRotation(model))
                .build();
        named.apply(caller.session(), Authority.CLIENT, versionedKey.whole(caller), change.with(settings));
    }

    private Change unwrap(
            ClientCall caller,
            Wrapped wrapped,
            Template.Builder template,
            Function<HsmObject, Optional<Template>> publicKey) {
        Session session = caller.session();
        MechanismCall call = Algorithm.rsaAes(wrapped.hash());
        long handle = session.access().stored(unwrapper(caller));
        return Change.unwrap(
                template.build(),
                (whole, effects) ->
                        named.keys().newUnwrapped(session, call, handle, wrapped.ciphertext(), whole, effects),
                publicKey);
    }

    private static Template.Builder template(ClientCall caller, KeyType type, Derivation derivation, byte[] id) {
        Template.Builder template =
                KeyTransfers.template(type, TransitKeys.uses(type)).put(Cka.CKA_ID, id);
        return DerivedUses.restrict(caller.session(), template, type, derivation);
    }

    /** An approval covers the template, so its id cannot be random. */
    private static byte[] id(Wrapped wrapped) {
        return HostJce.sha256().digest(wrapped.ciphertext());
    }

    /** An HMAC key can have any size that could be generated. */
    private static void requireType(HsmObject key, KeySpec wanted) {
        KeySpec found = KeySpec.of(key.attributes());
        boolean isHmac = wanted.type() == KeyType.HMAC;
        if (isHmac ? found.type() != KeyType.HMAC || !found.canBeGenerated() : !found.equals(wanted)) {
            throw Fault.TEMPLATE_INCONSISTENT.because(
                    "the key's type is " + found + ", not " + (isHmac ? "hmac:256 to hmac:4096" : wanted));
        }
    }

    private static Optional<Template> publicHalf(ClientCall caller, HsmObject key, Derivation derivation) {
        if (key.objectClass() == Cko.CKO_SECRET_KEY) {
            return Optional.empty();
        }
        Template.Builder half = usable(
                PublicKeyFile.template(key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO)),
                key.attributes().flag(Cka.CKA_DECRYPT));
        return Optional.of(DerivedUses.restrict(caller.session(), half, KeyType.of(key.attributes()), derivation)
                .build());
    }

    private static Template.Builder usable(Template publicKey, boolean encrypts) {
        return publicKey.toBuilder()
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .put(Cka.CKA_VERIFY, true)
                .put(Cka.CKA_ENCRYPT, encrypts);
    }
}
