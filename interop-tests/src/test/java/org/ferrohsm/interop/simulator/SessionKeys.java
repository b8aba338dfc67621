// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.List;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;

/** Makes the session keys that a move needs before it can begin. */
final class SessionKeys {
    private SessionKeys() {}

    /** A secret key has a value from the dice, so that wrong padding is wrong in every run. A pair is generated. */
    static Key make(Client client, KeyKind kind, Template attributes, Dice dice) {
        NamedChange.Material material = kind.generate("", attributes).material().orElseThrow();
        MechanismCall generator = MechanismCall.of(material.source());
        long handle;
        if (material.open().isPresent()) {
            handle = client.calls()
                    .generatePair(generator, material.open().get(), material.secret())
                    .privateKey();
        } else if (kind.usage() == KeyUsage.UNWRAP) {
            // The profiles allow no wrapping key whose value somebody knows.
            handle = client.calls().generate(generator, material.secret());
        } else {
            Template.Builder key = attributes.toBuilder()
                    .put(Cka.CKA_SENSITIVE, true)
                    .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                    .put(Cka.CKA_KEY_TYPE, kind.type().keyType())
                    .put(Cka.CKA_VALUE, dice.bytes("value", 32));
            KeyUsage.permitSecretKey(List.of(kind.usage()), key);
            handle = client.calls().create(key.build());
        }
        return client.notice(handle);
    }

    /** Makes a key that can be used for a purpose. */
    static void makeFor(Client client, Purpose purpose, Dice dice) {
        Template attributes = Template.builder().put(Cka.CKA_LABEL, "other-key").build();
        if (purpose != Purpose.SIGN_RECOVER && purpose != Purpose.VERIFY_RECOVER) {
            make(
                    client,
                    purpose.name().matches(".*_(MESSAGE|AUTHENTICATED)")
                            ? new KeyKind(KeyType.AES, purpose.usage)
                            : KeyKind.draw(dice, purpose.usage),
                    attributes,
                    dice);
            return;
        }
        client.calls()
                .generatePair(
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        attributes.toBuilder()
                                .put(Cka.CKA_MODULUS_BITS, 2048)
                                .put(Cka.CKA_VERIFY_RECOVER, true)
                                .build(),
                        attributes.toBuilder().put(Cka.CKA_SIGN_RECOVER, true).build());
    }

    /** A key that may be wrapped. */
    static Key dataKey(Client client) {
        return dataKey(client, true);
    }

    static Key readableKey(Client client) {
        return dataKey(client, false);
    }

    private static Key dataKey(Client client, boolean isSensitive) {
        Template key = Template.builder()
                .put(Cka.CKA_LABEL, "other-data")
                .put(Cka.CKA_VALUE_LEN, 16)
                .put(Cka.CKA_SENSITIVE, isSensitive)
                .put(Cka.CKA_EXTRACTABLE, true)
                .put(Cka.CKA_ENCRYPT, true)
                .build();
        return client.notice(client.calls().generate(MechanismCall.of(Ckm.CKM_AES_KEY_GEN), key));
    }
}
