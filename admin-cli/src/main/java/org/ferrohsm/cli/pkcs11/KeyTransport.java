// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pkcs11;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import org.ferrohsm.cli.pkcs11.ForeignModule.Answer;
import org.ferrohsm.cli.pkcs11.ForeignModule.Request;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;

/** Gets keys out of another HSM: it wraps them with an AES key of its own, and that key with an RSA key that exists only here. */
final class KeyTransport {
    private static final int RSA_BITS = 3072;

    private final ForeignModule module;
    private @Nullable KeyPair pair;
    private @Nullable Key aes;

    KeyTransport(ForeignModule module) {
        this.module = module;
    }

    /** The value of a secret key, or a private key as PKCS#8. */
    SecretBytes export(long object) {
        try {
            Key key = transportKey();
            Answer wrapped = module.call(Request.WRAP, object, Ckm.CKM_AES_KEY_WRAP_KWP);
            if (!wrapped.isOk()) {
                wrapped = module.call(Request.WRAP, object, Ckm.CKM_AES_KEY_WRAP_PAD);
            }
            byte[] data = wrapped.require("wrap the key").array();
            try {
                return unwrap("AES/KWP/NoPadding", key, data);
            } catch (GeneralSecurityException e) {
                // Vendors disagree on what CKM_AES_KEY_WRAP_PAD means. Both forms are authenticated.
                return unwrap("AES/KW/PKCS5Padding", key, data);
            }
        } catch (GeneralSecurityException e) {
            throw Fault.WRAPPED_KEY_INVALID.because("the source wrapped the key in an unknown format", e);
        }
    }

    private static SecretBytes unwrap(String algorithm, Key key, byte[] wrapped) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(Cipher.DECRYPT_MODE, key);
        return SecretBytes.adopt(cipher.doFinal(wrapped));
    }

    private Key transportKey() throws GeneralSecurityException {
        if (aes != null) {
            return aes;
        }
        if (pair == null) {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(RSA_BITS);
            pair = generator.generateKeyPair();
        }
        byte[] signed = ((RSAPublicKey) pair.getPublic()).getModulus().toByteArray();
        byte[] modulus = Arrays.copyOfRange(signed, 1, signed.length);
        MGF1ParameterSpec hash = MGF1ParameterSpec.SHA256;
        Answer wrapped = module.call(Request.TRANSPORT_KEY, Ckm.CKM_SHA256, Ckg.CKG_MGF1_SHA256, modulus);
        if (!wrapped.isOk()) {
            // SoftHSM2 has OAEP only with SHA-1.
            hash = MGF1ParameterSpec.SHA1;
            wrapped = module.call(Request.TRANSPORT_KEY, Ckm.CKM_SHA_1, Ckg.CKG_MGF1_SHA1, modulus);
        }
        Cipher oaep = Cipher.getInstance("RSA/ECB/OAEPPadding");
        oaep.init(
                Cipher.UNWRAP_MODE,
                pair.getPrivate(),
                new OAEPParameterSpec(hash.getDigestAlgorithm(), "MGF1", hash, PSource.PSpecified.DEFAULT));
        aes = oaep.unwrap(
                wrapped.require("export a transport key with RSA-OAEP").array(), "AES", Cipher.SECRET_KEY);
        return aes;
    }
}
