// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.ferrohsm.core.admin.KmipOperations.Fetched;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;

/** The values of objects, in the formats of KMIP 1.4, 2.1.3. */
final class KeyBlocks {
    private static final int RAW = 1;
    static final int OPAQUE = 2;
    private static final int PKCS_1 = 3;
    private static final int PKCS_8 = 4;
    private static final int X_509 = 5;
    private static final int TRANSPARENT_SYMMETRIC_KEY = 7;
    private static final int PASSWORD = 1;

    private KeyBlocks() {}

    /** Returns the value in a block, and adds its attributes to the template. */
    static byte[] read(Item block, Template template) {
        // Compression applies only to points on a curve, but the library of pg_tde sends it with every key.
        block.only(Set.of(
                Tag.KEY_FORMAT_TYPE,
                Tag.KEY_COMPRESSION_TYPE,
                Tag.KEY_VALUE,
                Tag.CRYPTOGRAPHIC_ALGORITHM,
                Tag.CRYPTOGRAPHIC_LENGTH));
        block.find(Tag.CRYPTOGRAPHIC_ALGORITHM)
                .ifPresent(given -> template.add(
                        KmipAttribute.ALGORITHM, Item.enumeration(Tag.ATTRIBUTE_VALUE, given.asEnumeration())));
        block.find(Tag.CRYPTOGRAPHIC_LENGTH)
                .ifPresent(given ->
                        template.add(KmipAttribute.LENGTH, Item.integer(Tag.ATTRIBUTE_VALUE, given.asInteger())));
        Item value = block.get(Tag.KEY_VALUE);
        template.add(value);
        return switch (block.get(Tag.KEY_FORMAT_TYPE).asEnumeration()) {
            case RAW, OPAQUE -> value.get(Tag.KEY_MATERIAL).asBytes();
            case TRANSPARENT_SYMMETRIC_KEY ->
                value.get(Tag.KEY_MATERIAL).get(Tag.KEY).asBytes();
            default -> throw unsupported();
        };
    }

    /** The object in the format that was asked for, or in its usual one. It has no attributes, on which Veeam fails. */
    static Item write(Fetched fetched, Optional<Integer> asked) {
        ManagedObject object = fetched.object();
        int format = asked.orElseGet(() -> switch (object.kind()) {
            case SYMMETRIC_KEY -> stored(object, KmipAttribute.SECRET_FORMAT, RAW);
            case SECRET_DATA -> stored(object, KmipAttribute.SECRET_FORMAT, OPAQUE);
            case PRIVATE_KEY, PUBLIC_KEY -> PKCS_1;
        });
        Item block = Item.structure(
                Tag.KEY_BLOCK,
                Item.enumeration(Tag.KEY_FORMAT_TYPE, format),
                Item.structure(Tag.KEY_VALUE, material(object.kind(), format, fetched.value())));
        KmipAttribute.algorithmOf(object)
                .ifPresent(algorithm -> block.with(Item.enumeration(Tag.CRYPTOGRAPHIC_ALGORITHM, algorithm))
                        .with(Item.integer(Tag.CRYPTOGRAPHIC_LENGTH, KmipAttribute.lengthOf(object))));
        return switch (object.kind()) {
            case SYMMETRIC_KEY -> Item.structure(Tag.SYMMETRIC_KEY, block);
            case PRIVATE_KEY -> Item.structure(Tag.PRIVATE_KEY, block);
            case PUBLIC_KEY -> Item.structure(Tag.PUBLIC_KEY, block);
            case SECRET_DATA ->
                Item.structure(
                        Tag.SECRET_DATA,
                        Item.enumeration(Tag.SECRET_DATA_TYPE, stored(object, KmipAttribute.SECRET_TYPE, PASSWORD)),
                        block);
        };
    }

    private static int stored(ManagedObject object, String name, int otherwise) {
        return KmipAttribute.find(object, name).map(Item::asEnumeration).orElse(otherwise);
    }

    /** Wipes the value. */
    private static Item material(Kind kind, int format, byte[] value) {
        try {
            boolean isSecret = kind == Kind.SYMMETRIC_KEY || kind == Kind.SECRET_DATA;
            if (isSecret && format == TRANSPARENT_SYMMETRIC_KEY) {
                return Item.structure(Tag.KEY_MATERIAL, Item.bytes(Tag.KEY, value.clone()));
            }
            if (isSecret ? format == RAW || format == OPAQUE : format == (kind == Kind.PRIVATE_KEY ? PKCS_8 : X_509)) {
                return Item.bytes(Tag.KEY_MATERIAL, value.clone());
            }
            if (isSecret || format != PKCS_1) {
                throw unsupported();
            }
            return Item.bytes(
                    Tag.KEY_MATERIAL,
                    kind == Kind.PRIVATE_KEY
                            ? PrivateKeyInfo.getInstance(value).getPrivateKey().getOctets()
                            : SubjectPublicKeyInfo.getInstance(value)
                                    .getPublicKeyData()
                                    .getOctets());
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }

    private static KmipException unsupported() {
        return ResultReason.KEY_FORMAT_TYPE_NOT_SUPPORTED.because(
                "a secret can be Raw, Opaque or a Transparent Symmetric Key, a private key PKCS#1 or PKCS#8, and a public key PKCS#1 or X.509");
    }
}
