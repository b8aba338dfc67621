// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.KeyAction.Unwrap;
import org.ferrohsm.core.admin.KeyAction.Wrap;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.Authority;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.crypto.mechanism.family.PublicKeyFile;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.HostJce;

/** Wraps and unwraps a client's keys. The token's rules for wrapping apply as they do to any program. */
final class KeyTransfers {
    private final NamedKeys named;

    KeyTransfers(NamedKeys named) {
        this.named = named;
    }

    /** Any member stands for its family: the key itself says which curve or parameter set it has. */
    static KeyType family(Unwrap unwrap) {
        return KeyType.ofFamily(unwrap.type())
                .or(() -> KeySpec.find(unwrap.type()).map(KeySpec::type))
                .orElseThrow(
                        () -> Fault.ARGUMENTS_BAD.because(
                                "the key type must be one of aes, ec, ed25519, hmac, ml-dsa, ml-kem, rsa, x25519, or a full name such as rsa:3072"));
    }

    /** Somebody knows an imported key, so it must not wrap others. */
    private static Set<KeyUsage> uses(Unwrap unwrap, KeyType family) {
        return KeyKinds.chosen(
                unwrap.usage().map(Set::of).orElse(Set.of()),
                KeyKinds.clientUses(family).stream()
                        .filter(use -> use != KeyUsage.UNWRAP)
                        .toList(),
                "an imported key of type " + family.family());
    }

    private static void requireType(HsmObject key, Unwrap unwrap) {
        KeySpec found = KeySpec.of(key.attributes());
        if (KeyType.ofFamily(unwrap.type()).isEmpty() && !found.equals(KeySpec.parse(unwrap.type()))) {
            throw Fault.TEMPLATE_INCONSISTENT.because(
                    "the key's type is " + found + ", not " + KeySpec.parse(unwrap.type()));
        }
    }

    byte[] wrap(ClientCall caller, long wrappingKey, Algorithm algorithm, Wrap wrap) {
        return named.keys()
                .wrap(
                        caller.session(),
                        algorithm.call(),
                        wrappingKey,
                        VersionedKey.require(caller, wrap.label()).version(0).handle(),
                        Output.UNLIMITED)
                .require();
    }

    void unwrap(ClientCall caller, long unwrappingKey, Algorithm algorithm, Unwrap unwrap) {
        VersionedKeys.requireLabel(caller, unwrap.label());
        KeyType type = family(unwrap);
        Set<KeyUsage> uses = uses(unwrap, type);
        // An approval covers the template, so its id cannot be random.
        Template template = template(type, uses)
                .put(Cka.CKA_ID, HostJce.sha256().digest(unwrap.wrapped()))
                .build();
        Change change = Change.unwrap(
                template,
                (whole, effects) -> named.keys()
                        .newUnwrapped(
                                caller.session(), algorithm.call(), unwrappingKey, unwrap.wrapped(), whole, effects),
                key -> {
                    requireType(key, unwrap);
                    return type == KeyType.RSA && uses.contains(KeyUsage.DECRYPT)
                            ? Optional.of(encryptingHalf(key))
                            : Optional.empty();
                });
        NamedKeys.retrying(() ->
                named.apply(caller.session(), Authority.CLIENT, VersionedKeys.unused(caller, unwrap.label()), change));
    }

    /** Encrypting is the one use that needs a stored public key. */
    private static Template encryptingHalf(HsmObject key) {
        return PublicKeyFile.template(key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO)).toBuilder()
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .put(Cka.CKA_ENCRYPT, true)
                .put(Cka.CKA_VERIFY, false)
                .put(Cka.CKA_WRAP, false)
                .build();
    }

    /** The template of a key that comes in wrapped, and never leaves again. */
    static Template.Builder template(KeyType type, Set<KeyUsage> uses) {
        Template.Builder template = Template.builder()
                .put(Cka.CKA_CLASS, type.isSecret() ? Cko.CKO_SECRET_KEY : Cko.CKO_PRIVATE_KEY)
                .put(Cka.CKA_KEY_TYPE, type.keyType())
                .put(Cka.CKA_EXTRACTABLE, false);
        LongStream.of(Cka.CKA_TOKEN, Cka.CKA_PRIVATE, Cka.CKA_SENSITIVE).forEach(flag -> template.put(flag, true));
        for (KeyUsage use : KeyUsage.statedBy(type.keyType())) {
            template.put(use.attribute(), uses.contains(use));
            if (type.isSecret()) {
                template.put(use.counterpartAttribute(), uses.contains(use));
            }
        }
        return template;
    }
}
