// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.admin.KmipOperations.CipherData;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;
import org.ferrohsm.core.admin.KmipOperations.Mode;

/** Encrypt and Decrypt. Before KMIP 1.4 there is no field for GCM's tag, so it follows the ciphertext. */
final class CipherOperations {
    private static final int MAY_ENCRYPT = 4;
    private static final int MAY_DECRYPT = 8;
    private static final int CBC = 1;
    private static final int GCM = 9;
    private static final int NO_PADDING = 1;
    private static final int OAEP = 2;
    private static final int PKCS5 = 3;
    private static final int SHA_1 = 4;
    private static final int MGF1 = 1;
    private static final int TAG_BYTES = 16;
    private static final Map<Integer, Mode> OAEP_BY_HASH =
            Map.of(SHA_1, Mode.OAEP_SHA1, 6, Mode.OAEP_SHA256, 7, Mode.OAEP_SHA384, 8, Mode.OAEP_SHA512);
    private static final Set<Tag> PARAMETERS = Set.of(
            Tag.BLOCK_CIPHER_MODE,
            Tag.PADDING_METHOD,
            Tag.HASHING_ALGORITHM,
            Tag.CRYPTOGRAPHIC_ALGORITHM,
            Tag.RANDOM_IV,
            Tag.IV_LENGTH,
            Tag.TAG_LENGTH,
            Tag.MASK_GENERATOR,
            Tag.MASK_GENERATOR_HASHING_ALGORITHM);

    private CipherOperations() {}

    static List<Item> encrypt(Call call) {
        Mode mode = mode(parameters(call, MAY_ENCRYPT));
        byte[] iv = bytes(call, Tag.IV_COUNTER_NONCE);
        CipherData sealed = call.daemon()
                .encrypt(
                        call.credential(),
                        call.id(),
                        mode,
                        new CipherData(call.payload().get(Tag.DATA).asBytes(), iv),
                        bytes(call, Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA));
        byte[] data = sealed.data();
        int end = data.length - (mode == Mode.GCM && call.batch().minor() >= 4 ? TAG_BYTES : 0);
        List<Item> fields = new ArrayList<>(List.of(call.identifier(), Item.bytes(Tag.DATA, Arrays.copyOf(data, end))));
        if (iv.length == 0 && sealed.iv().length > 0) {
            fields.add(Item.bytes(Tag.IV_COUNTER_NONCE, sealed.iv()));
        }
        if (end < data.length) {
            fields.add(Item.bytes(Tag.AUTHENTICATED_ENCRYPTION_TAG, Arrays.copyOfRange(data, end, data.length)));
        }
        return fields;
    }

    static List<Item> decrypt(Call call) {
        Mode mode = mode(parameters(call, MAY_DECRYPT));
        byte[] data = call.payload().get(Tag.DATA).asBytes();
        byte[] tag = bytes(call, Tag.AUTHENTICATED_ENCRYPTION_TAG);
        if (tag.length != 0 && (mode != Mode.GCM || tag.length != TAG_BYTES)) {
            throw unsupported();
        }
        byte[] whole =
                ByteBuffer.allocate(data.length + tag.length).put(data).put(tag).array();
        byte[] plaintext = call.daemon()
                .decrypt(
                        call.credential(),
                        call.id(),
                        mode,
                        new CipherData(whole, bytes(call, Tag.IV_COUNTER_NONCE)),
                        bytes(call, Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA));
        return List.of(call.identifier(), Item.bytes(Tag.DATA, plaintext));
    }

    /** Those of the call, or else the key's. The usage mask guards against a client's own mistakes: its rights are the daemon's to check. */
    private static Item parameters(Call call, int use) {
        ManagedObject key = call.describe();
        if ((KmipAttribute.find(key, KmipAttribute.USAGE_MASK)
                                .map(Item::asInteger)
                                .orElse(use)
                        & use)
                == 0) {
            throw ResultReason.PERMISSION_DENIED.because("the key's Cryptographic Usage Mask does not allow this");
        }
        Item parameters = call.payload()
                .find(Tag.CRYPTOGRAPHIC_PARAMETERS)
                .or(() -> KmipAttribute.find(key, KmipAttribute.PARAMETERS))
                .orElseThrow(() ->
                        ResultReason.MISSING_DATA.because("neither the call nor the key has Cryptographic Parameters"))
                .only(PARAMETERS);
        Optional<Integer> algorithm =
                parameters.find(Tag.CRYPTOGRAPHIC_ALGORITHM).map(Item::asEnumeration);
        if (algorithm.isPresent() && !algorithm.equals(Codes.algorithm(key.kind()))) {
            throw ResultReason.INVALID_FIELD.because("the Cryptographic Algorithm is not that of the key");
        }
        return parameters;
    }

    private static Mode mode(Item parameters) {
        int padding = choice(parameters, Tag.PADDING_METHOD, NO_PADDING);
        int blockMode = choice(parameters, Tag.BLOCK_CIPHER_MODE, 0);
        int hash = choice(parameters, Tag.HASHING_ALGORITHM, SHA_1);
        Mode oaep = OAEP_BY_HASH.get(hash);
        if (padding == OAEP
                && oaep != null
                && choice(parameters, Tag.MASK_GENERATOR, MGF1) == MGF1
                && choice(parameters, Tag.MASK_GENERATOR_HASHING_ALGORITHM, hash) == hash) {
            return oaep;
        }
        if (blockMode == CBC && (padding == PKCS5 || padding == NO_PADDING)) {
            return padding == PKCS5 ? Mode.CBC_PKCS5 : Mode.CBC;
        }
        if (blockMode == GCM
                && padding == NO_PADDING
                && parameters.find(Tag.TAG_LENGTH).map(Item::asInteger).orElse(TAG_BYTES) == TAG_BYTES) {
            return Mode.GCM;
        }
        throw unsupported();
    }

    private static int choice(Item parameters, Tag tag, int otherwise) {
        return parameters.find(tag).map(Item::asEnumeration).orElse(otherwise);
    }

    private static byte[] bytes(Call call, Tag tag) {
        return call.payload().find(tag).map(Item::asBytes).orElse(new byte[0]);
    }

    private static KmipException unsupported() {
        return ResultReason.FEATURE_NOT_SUPPORTED.because(
                "FerroHSM has AES-CBC with PKCS5 or no padding, AES-GCM with a tag of 16 bytes,"
                        + " and RSA-OAEP with SHA-1, SHA-256, SHA-384 or SHA-512, which MGF1 must use too");
    }
}
