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
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.codec.MechanismWriter;
import org.ferrohsm.wire.codec.TemplateWriter;

/** Makes the session keys that a move needs before it can begin. */
final class SessionKeys {
    private SessionKeys() {}

    /** A secret key has a value from the dice, so that wrong padding is wrong in every run. A pair is generated. */
    static Key make(Client client, KeyKind kind, Template attributes, Dice dice) {
        NamedChange.Material material = kind.generate("", attributes).material().orElseThrow();
        MechanismCall generator = MechanismCall.of(material.source());
        long handle;
        if (material.open().isPresent()) {
            handle = client.call(
                    Call.C_GenerateKeyPair,
                    out -> {
                        out.ulong(client.session());
                        MechanismWriter.write(generator, out);
                        TemplateWriter.write(material.open().get(), out);
                        TemplateWriter.write(material.secret(), out);
                    },
                    in -> List.of(in.ulong(), in.ulong()).get(1));
        } else if (kind.usage() == KeyUsage.UNWRAP) {
            // The profiles allow no wrapping key whose value somebody knows.
            handle = client.call(
                    Call.C_GenerateKey,
                    out -> {
                        out.ulong(client.session());
                        MechanismWriter.write(generator, out);
                        TemplateWriter.write(material.secret(), out);
                    },
                    WireReader::ulong);
        } else {
            Template.Builder key = attributes.toBuilder()
                    .put(Cka.CKA_SENSITIVE, true)
                    .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                    .put(Cka.CKA_KEY_TYPE, kind.type().keyType())
                    .put(Cka.CKA_VALUE, dice.bytes("value", 32));
            KeyUsage.permitSecretKey(List.of(kind.usage()), key);
            handle = client.call(
                    Call.C_CreateObject,
                    out -> {
                        out.ulong(client.session());
                        TemplateWriter.write(key.build(), out);
                    },
                    WireReader::ulong);
        }
        return client.describe(client.inside().open(handle, Fault.KEY_HANDLE_INVALID));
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
        client.call(
                Call.C_GenerateKeyPair,
                out -> {
                    out.ulong(client.session());
                    MechanismWriter.write(MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN), out);
                    TemplateWriter.write(
                            attributes.toBuilder()
                                    .put(Cka.CKA_MODULUS_BITS, 2048)
                                    .put(Cka.CKA_VERIFY_RECOVER, true)
                                    .build(),
                            out);
                    TemplateWriter.write(
                            attributes.toBuilder()
                                    .put(Cka.CKA_SIGN_RECOVER, true)
                                    .build(),
                            out);
                },
                in -> true);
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
        long handle = client.call(
                Call.C_GenerateKey,
                out -> {
                    out.ulong(client.session());
                    MechanismWriter.write(MechanismCall.of(Ckm.CKM_AES_KEY_GEN), out);
                    TemplateWriter.write(key, out);
                },
                WireReader::ulong);
        return client.describe(client.inside().open(handle, Fault.KEY_HANDLE_INVALID));
    }
}
