// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.object.AttributeRule;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.Note;
import org.ferrohsm.crypto.object.ObjectResolver;
import org.ferrohsm.crypto.object.ObjectSchema;

/** Generates a key that has the same type, size, uses and restrictions as an existing one. */
public final class Successors {
    /**
     * The attributes that are not copied to the next version, because they belong to one version although a template
     * may set them.
     */
    private static final Set<Long> OWN = Set.of(
            Cka.CKA_ID,
            Cka.CKA_LABEL,
            Cka.CKA_START_DATE,
            Cka.CKA_END_DATE,
            Cka.CKA_CHECK_VALUE,
            Cka.CKA_TRUSTED,
            Cka.CKA_VALUE_BITS);

    /**
     * The attributes that the new public key takes from the old private key. The old public key is not relied on for
     * them, because anybody can create a public key.
     */
    private static final List<Long> DOMAIN = List.of(
            Cka.CKA_EC_PARAMS, Cka.CKA_PARAMETER_SET, Cka.CKA_PRIME, Cka.CKA_SUBPRIME, Cka.CKA_BASE, Cka.CKA_TOKEN);

    private final KeyService keys;
    private final ObjectResolver resolver;
    private final MechanismTable mechanisms;

    public Successors(KeyService keys, ObjectResolver resolver, MechanismTable mechanisms) {
        this.keys = keys;
        this.resolver = resolver;
        this.mechanisms = mechanisms;
    }

    /**
     * Generates the successor of {@code key}, and returns the new objects, which the caller must close. The private or
     * secret key is the last.
     */
    List<HsmObject> generate(Session session, HsmObject key, AttributeSet publicKey, byte[] id) {
        MechanismCall call = MechanismCall.of(generator(key));
        String name = NamedKey.nameOf(key);
        Template secret = template(resolver.schema(key.attributes()), key.attributes(), name, id);
        if (key.objectClass() == Cko.CKO_SECRET_KEY) {
            return List.of(keys.newKey(session, call, secret, outputs -> {}));
        }
        AttributeSet.Builder open = publicKey.without(Cka.CKA_PUBLIC_EXPONENT).toBuilder();
        key.attributes().asMap().forEach((type, value) -> {
            if (DOMAIN.contains(type)) {
                open.put(type, value);
            }
        });
        if (key.keyType() == Ckk.CKK_RSA) {
            open.put(Cka.CKA_MODULUS_BITS, new BigInteger(1, key.attributes().bytes(Cka.CKA_MODULUS)).bitLength());
        }
        return keys.newPair(
                session,
                call,
                template(resolver.schema(Cko.CKO_PUBLIC_KEY, key.keyType()), open.build(), name, id),
                secret);
    }

    /**
     * Returns the mechanism that generates keys of this key's type. If there are several, the one with the lowest
     * number is the type's ordinary generator.
     */
    private long generator(HsmObject key) {
        return mechanisms.types().stream()
                .filter(type -> {
                    Mechanism mechanism = mechanisms.require(type);
                    return mechanism.keyType() == key.keyType()
                            && !mechanism.makesParameters()
                            && (mechanism.keyMaker() != null || mechanism.keyPairMaker() != null);
                })
                .findFirst()
                .orElseThrow(() -> Fault.MECHANISM_INVALID.because(
                        "the token cannot generate keys of type " + Ckk.name(key.keyType())));
    }

    private static Template template(ObjectSchema schema, AttributeSet old, String name, byte[] id) {
        Template.Builder template = Template.builder().put(Cka.CKA_LABEL, name).put(Cka.CKA_ID, id);
        for (AttributeRule rule : schema.rules()) {
            AttributeValue value = old.get(rule.type());
            if (value != null
                    && !OWN.contains(rule.type())
                    && !rule.notes().contains(Note.TOKEN_SETS)
                    && !rule.notes().contains(Note.GENERATE_FORBIDS)) {
                template.put(rule.type(), value);
            }
        }
        return template.build();
    }
}
