// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.util.Arrays;
import java.util.HexFormat;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.jca.token.TokenSource;

/**
 * RSA with PKCS#1 v1.5 over SHA-512/224 and SHA-512/256, for which PKCS#11 has no mechanisms. The message is hashed here,
 * and the token signs the DigestInfo (RFC 8017 section 9.2).
 */
public final class TruncatedHashSignature extends SignatureSpi {
    private final MessageDigest digest;
    private final byte[] prefix;
    private final FerroSignature signature;

    private TruncatedHashSignature(String hash, String prefix, TokenSource source) {
        try {
            this.digest = MessageDigest.getInstance(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new ProviderException(e);
        }
        this.prefix = HexFormat.of().parseHex(prefix);
        this.signature = new FerroSignature(new RsaPkcs1Scheme(Ckm.CKM_RSA_PKCS), source);
    }

    public static TruncatedHashSignature sha512To224(TokenSource source) {
        return new TruncatedHashSignature("SHA-512/224", "302d300d06096086480165030402050500041c", source);
    }

    public static TruncatedHashSignature sha512To256(TokenSource source) {
        return new TruncatedHashSignature("SHA-512/256", "3031300d060960864801650304020605000420", source);
    }

    @Override
    protected void engineInitSign(PrivateKey privateKey) throws InvalidKeyException {
        signature.engineInitSign(privateKey);
        digest.reset();
    }

    @Override
    protected void engineInitVerify(PublicKey publicKey) throws InvalidKeyException {
        signature.engineInitVerify(publicKey);
        digest.reset();
    }

    @Override
    protected void engineUpdate(byte b) {
        digest.update(b);
    }

    @Override
    protected void engineUpdate(byte[] data, int offset, int length) {
        digest.update(data, offset, length);
    }

    @Override
    protected byte[] engineSign() throws SignatureException {
        end();
        return signature.engineSign();
    }

    @Override
    protected boolean engineVerify(byte[] given) throws SignatureException {
        end();
        return signature.engineVerify(given);
    }

    private void end() throws SignatureException {
        byte[] hash = digest.digest();
        byte[] info = Arrays.copyOf(prefix, prefix.length + hash.length);
        System.arraycopy(hash, 0, info, prefix.length, hash.length);
        signature.engineUpdate(info, 0, info.length);
    }

    @Override
    @Deprecated
    protected void engineSetParameter(String name, Object value) {
        throw new InvalidParameterException("the algorithm has no parameters");
    }

    @Override
    @Deprecated
    protected Object engineGetParameter(String name) {
        throw new InvalidParameterException("the algorithm has no parameters");
    }
}
