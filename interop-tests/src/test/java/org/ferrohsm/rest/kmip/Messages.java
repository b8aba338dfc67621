// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static org.ferrohsm.rest.kmip.Item.bytes;
import static org.ferrohsm.rest.kmip.Item.enumeration;
import static org.ferrohsm.rest.kmip.Item.integer;
import static org.ferrohsm.rest.kmip.Item.structure;
import static org.ferrohsm.rest.kmip.Item.text;

import java.util.List;

/** Builds the parts of requests. */
final class Messages {
    static final int SYMMETRIC_KEY = 2;
    static final int SECRET_DATA = 7;
    static final Item CBC = structure(
            Tag.CRYPTOGRAPHIC_PARAMETERS,
            enumeration(Tag.BLOCK_CIPHER_MODE, 1),
            enumeration(Tag.PADDING_METHOD, 3),
            enumeration(Tag.CRYPTOGRAPHIC_ALGORITHM, 3));
    static final Item GCM =
            structure(Tag.CRYPTOGRAPHIC_PARAMETERS, enumeration(Tag.BLOCK_CIPHER_MODE, 9), integer(Tag.TAG_LENGTH, 16));

    private Messages() {}

    static byte[] request(int minor, List<Item> header, Item... items) {
        Item head = structure(Tag.REQUEST_HEADER, Batch.version(minor))
                .with(header)
                .with(integer(Tag.BATCH_COUNT, items.length));
        return Ttlv.encode(structure(Tag.REQUEST_MESSAGE, head).with(List.of(items)));
    }

    static Item item(Operation operation, Item... payload) {
        return structure(
                Tag.BATCH_ITEM, enumeration(Tag.OPERATION, operation.code), structure(Tag.REQUEST_PAYLOAD, payload));
    }

    static Item id(String id) {
        return text(Tag.UNIQUE_IDENTIFIER, id);
    }

    static Item attribute(String name, Item value) {
        return KmipAttribute.of(name, value).write();
    }

    static Item attribute(String name, String value) {
        return attribute(name, text(Tag.ATTRIBUTE_VALUE, value));
    }

    static Item named(String name) {
        return attribute(
                "Name", structure(Tag.ATTRIBUTE_VALUE, text(Tag.NAME_VALUE, name), enumeration(Tag.NAME_TYPE, 1)));
    }

    static Item usage(int mask) {
        return attribute("Cryptographic Usage Mask", integer(Tag.ATTRIBUTE_VALUE, mask));
    }

    static Item ofType(int objectType) {
        return attribute("Object Type", enumeration(Tag.ATTRIBUTE_VALUE, objectType));
    }

    static Item template(Tag tag, int algorithm, int bits) {
        return structure(
                tag,
                attribute("Cryptographic Algorithm", enumeration(Tag.ATTRIBUTE_VALUE, algorithm)),
                attribute("Cryptographic Length", integer(Tag.ATTRIBUTE_VALUE, bits)));
    }

    static Item createAes(Item... attributes) {
        return item(Operation.CREATE, enumeration(Tag.OBJECT_TYPE, SYMMETRIC_KEY), aes(256, attributes));
    }

    static Item register(byte[] key, Item... attributes) {
        Item block = block(1, key)
                .with(enumeration(Tag.CRYPTOGRAPHIC_ALGORITHM, 3))
                .with(integer(Tag.CRYPTOGRAPHIC_LENGTH, 8 * key.length));
        return item(
                Operation.REGISTER,
                enumeration(Tag.OBJECT_TYPE, SYMMETRIC_KEY),
                aes(8 * key.length, attributes),
                structure(Tag.SYMMETRIC_KEY, block));
    }

    static Item registerSecret(int type, byte[] secret, Item... attributes) {
        return item(
                Operation.REGISTER,
                enumeration(Tag.OBJECT_TYPE, SECRET_DATA),
                structure(Tag.TEMPLATE_ATTRIBUTE, attributes),
                structure(Tag.SECRET_DATA, enumeration(Tag.SECRET_DATA_TYPE, type), block(2, secret)));
    }

    private static Item aes(int bits, Item... attributes) {
        return template(Tag.TEMPLATE_ATTRIBUTE, 3, bits).with(usage(12)).with(List.of(attributes));
    }

    private static Item block(int format, byte[] value) {
        return structure(
                Tag.KEY_BLOCK,
                enumeration(Tag.KEY_FORMAT_TYPE, format),
                structure(Tag.KEY_VALUE, bytes(Tag.KEY_MATERIAL, value)));
    }
}
