// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.AlgorithmParameters;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.jca.key.ObjectReference;
import org.jspecify.annotations.Nullable;

/** AES with a padding that PKCS#11 has no mechanism for. The token sees whole blocks only. */
public final class PaddedCipher extends OpaqueCipher {
    private static final byte[] NOTHING = new byte[0];

    private final SecretKeyCipher blocks;
    private final BlockPadding padding;
    private boolean encrypting;
    /** An incomplete block, or a block of ciphertext that may turn out to be the last. */
    private byte[] held = NOTHING;

    public PaddedCipher(CipherMode mode, BlockPadding padding) {
        this.blocks = new SecretKeyCipher(mode);
        this.padding = padding;
    }

    @Override
    void init(int mode, Key key, @Nullable AlgorithmParameterSpec parameters)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        blocks.init(mode, key, parameters);
        encrypting = mode == Cipher.ENCRYPT_MODE;
        held = NOTHING;
    }

    @Override
    byte @Nullable [] update(byte[] input, int offset, int length, int room) {
        byte[] data = afterHeld(input, offset, length);
        int ready = (encrypting ? data.length : data.length - 1) / CipherMode.BLOCK * CipherMode.BLOCK;
        byte[] output = ready == 0 ? NOTHING : blocks.update(data, 0, ready, room);
        if (output != null) {
            held = Arrays.copyOfRange(data, ready, data.length);
        }
        return output;
    }

    @Override
    byte[] finish(byte[] input, int offset, int length) throws IllegalBlockSizeException, BadPaddingException {
        byte[] data = afterHeld(input, offset, length);
        held = NOTHING;
        if (!encrypting) {
            return padding.strip(blocks.finish(data, 0, data.length));
        }
        byte[] padded = SecretKeyCipher.joined(data, BlockPadding.after(data.length % CipherMode.BLOCK));
        return blocks.finish(padded, 0, padded.length);
    }

    private byte[] afterHeld(byte[] input, int offset, int length) {
        byte[] data = Arrays.copyOf(held, Math.addExact(held.length, length));
        System.arraycopy(input, offset, data, held.length, length);
        return data;
    }

    @Override
    protected int engineGetOutputSize(int length) {
        int total = blocks.engineGetOutputSize(Math.addExact(held.length, length));
        return encrypting ? Math.addExact(total, CipherMode.BLOCK - total % CipherMode.BLOCK) : total;
    }

    @Override
    boolean needsFullRoom() {
        return encrypting || held.length > 0;
    }

    @Override
    @Nullable
    Class<? extends AlgorithmParameterSpec> parameterKind() {
        return blocks.parameterKind();
    }

    @Override
    MechanismCall wrapping() {
        return blocks.wrapping();
    }

    @Override
    ObjectReference key() {
        return blocks.key();
    }

    @Override
    protected int engineGetBlockSize() {
        return CipherMode.BLOCK;
    }

    @Override
    protected byte @Nullable [] engineGetIV() {
        return blocks.engineGetIV();
    }

    @Override
    protected @Nullable AlgorithmParameters engineGetParameters() {
        return blocks.engineGetParameters();
    }

    @Override
    protected int engineGetKeySize(Key key) throws InvalidKeyException {
        return blocks.engineGetKeySize(key);
    }
}
