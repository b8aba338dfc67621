// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.mechanism.parameter;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * CK_MU_GEN_PARAMS of the draft that follows PKCS#11 3.2.
 *
 * @param handle that of a public or private ML-DSA key, or 0
 * @param keyHash the public key's hash, which FIPS 204 calls tr; it can be empty if there is a handle
 * @param context the context string
 * @param key the key once it is opened
 */
public record MuParameters(
        long handle,
        byte[] keyHash,
        byte[] context,
        @Nullable OpenedKey key) implements KeyedParameters {
    @Override
    public List<Long> keyHandles() {
        return handle == 0 ? List.of() : List.of(handle);
    }

    @Override
    public MechanismParameters withKeys(List<? extends OpenedKey> keys) {
        return keys.isEmpty() ? this : new MuParameters(handle, keyHash, context, keys.get(0));
    }
}
