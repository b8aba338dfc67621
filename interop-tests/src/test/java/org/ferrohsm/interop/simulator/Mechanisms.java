// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.stream.Collectors.joining;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.crypto.mechanism.Mechanism;

/** Draws a mechanism from the product's table, and builds its parameters by their types and names. */
final class Mechanisms {
    private static final List<Mechanism> ALL = Prepared.MECHANISMS.types().stream()
            .map(Prepared.MECHANISMS::require)
            .filter(row -> !row.legacy())
            .toList();

    private Mechanisms() {}

    /** Draws the kind of parameter first, so that a family with many digests is no likelier than another. */
    static MechanismCall draw(Dice dice, Purpose purpose, Optional<Key> key, long handle) {
        Class<?> kind = dice.pick("parameters", kindsOfParameters(purpose, key), Class::getSimpleName);
        Mechanism row = dice.pick(
                "mechanism",
                rows(purpose, key).filter(each -> each.parameters() == kind).toList(),
                Mechanism::name);
        if (!kind.isRecord() || kind == NoParameters.class || (row.parametersOptional() && dice.chance("bare", 70))) {
            return MechanismCall.of(row.type());
        }
        return new MechanismCall(row.type(), (MechanismParameters) parameters(kind, dice, key, handle));
    }

    static List<Class<?>> kindsOfParameters(Purpose purpose, Optional<Key> key) {
        return rows(purpose, key)
                .<Class<?>>map(Mechanism::parameters)
                .distinct()
                .toList();
    }

    private static Stream<Mechanism> rows(Purpose purpose, Optional<Key> key) {
        return ALL.stream()
                .filter(row ->
                        (row.flags() & purpose.flag) != 0 && key.stream().allMatch(each -> row.takes(each.type())));
    }

    /** The byte strings among some parameters, such as an IV or a context, in hexadecimal. */
    static String bytesOf(MechanismParameters parameters) {
        return Stream.ofNullable(parameters.getClass().getRecordComponents())
                .flatMap(Stream::of)
                .filter(field -> field.getType() == byte[].class)
                .map(field -> HexFormat.of().formatHex((byte[])
                        Records.unwrapped(() -> field.getAccessor().invoke(parameters))))
                .collect(joining());
    }

    /** The same mechanism with another IV. */
    static MechanismCall withOtherIv(MechanismCall call, Dice dice) {
        return call.parameters() instanceof RawParameters iv
                ? new MechanismCall(call.type(), new RawParameters(dice.bytes("other-iv", iv.bytes().length)))
                : call;
    }

    private static Object parameters(Class<?> kind, Dice dice, Optional<Key> key, long handle) {
        return Records.build(kind, field -> {
            Class<?> type = field.getType();
            if (type == long.class) {
                return number(field.getName(), handle);
            } else if (type == byte[].class) {
                return field.getName().equals("publicData")
                        ? SubjectPublicKeyInfo.getInstance(
                                        key.orElseThrow().attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO))
                                .getPublicKeyData()
                                .getBytes()
                        : dice.bytes(field.getName(), length(kind, field.getName(), dice));
            } else if (type == boolean.class) {
                return field.getName().equals("expand");
            } else if (type == byte.class) {
                return (byte) 0;
            }
            return type == List.class ? List.of() : type.isRecord() ? parameters(type, dice, key, handle) : null;
        });
    }

    private static long number(String name, long handle) {
        return switch (name) {
            case "hash" -> Ckm.CKM_SHA256;
            case "prf" -> Ckm.CKM_SHA256_HMAC;
            case "mgf" -> Ckg.CKG_MGF1_SHA256;
            case "source", "saltType", "saltSource", "kdf", "side" -> 1;
            case "tagBits", "aesKeyBits", "keyBits" -> 128;
            case "macBytes", "bytes" -> 16;
            case "dataLength", "counterBits", "saltLength", "length" -> 32;
            case "iterations" -> 1000;
            case "handle", "agreedHandle" -> handle;
            default -> 0;
        };
    }

    private static int length(Class<?> kind, String name, Dice dice) {
        return switch (name) {
            case "label", "context", "aad" -> dice.chance("has-" + name, 10) ? 4 : 0;
            case "sharedData", "prfData" -> 0;
            case "counter" -> 4;
            case "nonce" -> 12;
            case "client", "server" -> 32;
            default -> kind == GcmParameters.class ? 12 : 16;
        };
    }
}
