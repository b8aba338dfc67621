// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.interfaces.RSAKey;
import java.security.spec.AlgorithmParameterSpec;
import java.util.regex.Pattern;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.spec.OAEPParameterSpec;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.ObjectReference;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.key.PublicKeys;
import org.ferrohsm.jca.key.RsaOpaqueKey;
import org.ferrohsm.jca.spec.KeyUsage;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.Token;
import org.ferrohsm.jca.token.TokenProfile;
import org.ferrohsm.jca.token.TokenSource;
import org.jspecify.annotations.Nullable;

/**
 * RSA encryption: decryption by private keys of the token; for callers that name this provider also encryption by the
 * platform's public keys.
 */
public final class RsaCipher extends OpaqueCipher {
    /**
     * Names under which an opaque key would be useless: ciphers that the provider lacks, and the RSA transformation, which WSS4J
     * passes before it reads the key's bytes.
     */
    private static final Pattern SOFTWARE_KEYS =
            Pattern.compile("(?i)RSA.*|DES.*|TripleDES|SEED|Camellia|ARIA|1\\.2\\.840\\.113549\\.3\\.7");

    private final RsaPadding given;
    private final TokenSource source;
    private final ByteArrayOutputStream data = new ByteArrayOutputStream();
    private RsaPadding padding;
    private @Nullable ObjectReference key;
    private @Nullable PublicKey outer;
    private boolean outward;
    private boolean mayDecrypt;
    private int width;

    public RsaCipher(RsaPadding padding, TokenSource source) {
        this.given = padding;
        this.padding = padding;
        this.source = source;
    }

    @Override
    void init(int mode, Key newKey, @Nullable AlgorithmParameterSpec parameters)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        if (mode == Cipher.UNWRAP_MODE && parameters != null && given.oaep() == null) {
            // TLS first tries to unwrap a premaster secret by parameters of its own, and decrypts where it is told so.
            throw new UnsupportedOperationException("unwrapping with PKCS#1 padding takes no parameters");
        }
        RsaPadding next = given.with(parameters);
        outward = mode == Cipher.ENCRYPT_MODE || mode == Cipher.WRAP_MODE;
        if (outward && newKey instanceof PublicKey publicKey && KeyKind.of(publicKey) == KeyKind.RSA) {
            key = PublicKeys.open(Faults.keyed(source::publicToken), publicKey, KeyUsage.ENCRYPT);
            outer = publicKey;
        } else if (!outward && newKey instanceof RsaOpaqueKey opaque) {
            opaque.require(mode == Cipher.UNWRAP_MODE ? KeyUsage.UNWRAP : KeyUsage.DECRYPT);
            key = opaque.reference();
            mayDecrypt = opaque.permits(KeyUsage.DECRYPT);
        } else {
            throw new InvalidKeyException(
                    "the cipher needs an RSA public key to encrypt and a FerroHSM RSA key to decrypt");
        }
        BigInteger modulus = ((RSAKey) newKey).getModulus();
        width = (modulus.bitLength() + 7) / 8;
        padding = next;
        data.reset();
    }

    @Override
    Class<? extends AlgorithmParameterSpec> parameterKind() {
        return OAEPParameterSpec.class;
    }

    @Override
    MechanismCall wrapping() {
        return padding.call();
    }

    @Override
    ObjectReference key() {
        if (key == null) {
            throw new IllegalStateException("the cipher is not initialised");
        }
        return key;
    }

    /** Collects; one byte more than fits is kept, so that too much is noticed at the end. */
    @Override
    byte[] update(byte[] input, int offset, int length, int room) {
        key();
        data.write(input, offset, Math.min(length, width + 1 - data.size()));
        return new byte[0];
    }

    @Override
    byte[] finish(byte[] input, int offset, int length) throws IllegalBlockSizeException, BadPaddingException {
        update(input, offset, length, Output.UNLIMITED);
        byte[] whole = data.toByteArray();
        data.reset();
        ObjectReference current = key();
        Token token = current.token();
        MechanismCall call = padding.call();
        try {
            return token.call(session -> current.with(session, handle -> {
                if (outward) {
                    session.encryptInit(call, handle);
                    return session.encrypt(whole);
                }
                session.decryptInit(call, handle);
                return session.decrypt(whole);
            }));
        } catch (HsmException e) {
            if (Faults.of(e) instanceof BadPaddingException) {
                throw Faults.as(BadPaddingException.class, BadPaddingException::new, e);
            }
            throw Faults.as(IllegalBlockSizeException.class, IllegalBlockSizeException::new, e);
        }
    }

    /** A key of the token is wrapped as such; a software key, which shows itself, is encrypted. */
    @Override
    protected byte[] engineWrap(Key wrapped) throws IllegalBlockSizeException, InvalidKeyException {
        if (wrapped instanceof OpaqueKey && outer != null) {
            // On a strict token, the object that encrypts cannot wrap too.
            ObjectReference encrypting = key();
            key = PublicKeys.open(encrypting.token(), outer, KeyUsage.WRAP);
            try {
                return super.engineWrap(wrapped);
            } finally {
                key = encrypting;
            }
        }
        byte[] encoded = wrapped.getEncoded();
        if (encoded == null) {
            throw new InvalidKeyException("the key has no encoding, so it cannot be wrapped");
        }
        try {
            return finish(encoded, 0, encoded.length);
        } catch (BadPaddingException e) {
            throw new InvalidKeyException(e.getMessage(), e);
        }
    }

    /** If the token cannot unwrap a usable key, decrypts it instead. That reveals nothing that DECRYPT_MODE would not. */
    @Override
    protected Key engineUnwrap(byte[] wrapped, String algorithm, int type)
            throws InvalidKeyException, NoSuchAlgorithmException {
        boolean tokenUnwraps = padding.oaep() != null || Faults.keyed(key().token()::profile) == TokenProfile.COMPAT;
        if (type != Cipher.SECRET_KEY
                || !mayDecrypt
                || (tokenUnwraps && !SOFTWARE_KEYS.matcher(algorithm).matches())) {
            return super.engineUnwrap(wrapped, algorithm, type);
        }
        try {
            byte[] value = finish(wrapped, 0, wrapped.length);
            if (value.length == 0) {
                throw new InvalidKeyException("the wrapped key is empty");
            }
            return ClearSecret.key(value, algorithm);
        } catch (BadPaddingException | IllegalBlockSizeException e) {
            throw new InvalidKeyException(e.getMessage(), e);
        }
    }

    @Override
    protected int engineGetBlockSize() {
        return 0;
    }

    @Override
    protected int engineGetOutputSize(int length) {
        return width;
    }

    @Override
    boolean needsFullRoom() {
        return data.size() > 0;
    }

    @Override
    protected byte @Nullable [] engineGetIV() {
        return null;
    }

    @Override
    protected @Nullable AlgorithmParameters engineGetParameters() {
        return padding.encoded();
    }

    @Override
    protected int engineGetKeySize(Key anyKey) throws InvalidKeyException {
        if (!(anyKey instanceof RSAKey rsa)) {
            throw new InvalidKeyException("not an RSA key");
        }
        return rsa.getModulus().bitLength();
    }
}
