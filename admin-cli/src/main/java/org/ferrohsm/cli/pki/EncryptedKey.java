// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.jcajce.spec.PBKDF2KeySpec;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.secret.SecretBytes;

/** Decrypts PKCS#8 keys from other programs: PBES2 (RFC 8018) with PBKDF2 and AES or triple DES in CBC mode. */
final class EncryptedKey {
    private static final BigInteger MAX_ITERATIONS = BigInteger.valueOf(10_000_000);
    /** Triple DES is what {@code openssl req -newkey} uses up to OpenSSL 3.4. */
    private static final Map<ASN1ObjectIdentifier, Integer> KEY_BITS = Map.of(
            NISTObjectIdentifiers.id_aes128_CBC, 128,
            NISTObjectIdentifiers.id_aes192_CBC, 192,
            NISTObjectIdentifiers.id_aes256_CBC, 256,
            PKCSObjectIdentifiers.des_EDE3_CBC, 192);

    private EncryptedKey() {}

    /** The key in the clear, for the caller to wipe. {@code name} is the file's, for messages. */
    static byte[] decrypt(ASN1Sequence encrypted, String name, Supplier<SecretBytes> passphrase) {
        EncryptedPrivateKeyInfo info = EncryptedPrivateKeyInfo.getInstance(encrypted);
        byte[] key = new byte[0];
        try {
            key = cipher(info.getEncryptionAlgorithm(), name, passphrase).doFinal(info.getEncryptedData());
            // One wrong passphrase in 256 gives valid padding.
            PrivateKeyInfo.getInstance(key);
            return key.clone();
        } catch (BadPaddingException | IllegalArgumentException | IllegalStateException e) {
            throw Passphrase.wrong(name);
        } catch (GeneralSecurityException e) {
            throw unsupported(name);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    private static Cipher cipher(AlgorithmIdentifier algorithm, String name, Supplier<SecretBytes> passphrase)
            throws GeneralSecurityException {
        if (!algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_PBES2)) {
            throw unsupported(name);
        }
        PBES2Parameters scheme = PBES2Parameters.getInstance(algorithm.getParameters());
        ASN1ObjectIdentifier encryption = scheme.getEncryptionScheme().getAlgorithm();
        Integer bits = KEY_BITS.get(encryption);
        if (bits == null || !scheme.getKeyDerivationFunc().getAlgorithm().equals(PKCSObjectIdentifiers.id_PBKDF2)) {
            throw unsupported(name);
        }
        PBKDF2Params kdf =
                PBKDF2Params.getInstance(scheme.getKeyDerivationFunc().getParameters());
        if (kdf.getIterationCount().compareTo(MAX_ITERATIONS) > 0) {
            throw unsupported(name);
        }
        byte[] iv = ASN1OctetString.getInstance(scheme.getEncryptionScheme().getParameters())
                .getOctets();
        char[] typed = Passphrase.characters(passphrase);
        PBKDF2KeySpec spec =
                new PBKDF2KeySpec(typed, kdf.getSalt(), kdf.getIterationCount().intValue(), bits, kdf.getPrf());
        try {
            Provider provider = new BouncyCastleProvider();
            Cipher cipher = Cipher.getInstance(encryption.getId(), provider);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance("PBKDF2", provider).generateSecret(spec),
                    new IvParameterSpec(iv));
            return cipher;
        } finally {
            spec.clearPassword();
            Arrays.fill(typed, '\0');
        }
    }

    static CliException unsupported(String name) {
        return new CliException(
                ExitCode.INVALID,
                "the key in " + name
                        + " is encrypted in an unsupported format: convert it with `openssl pkcs8 -topk8 -in " + name
                        + " -out NEW.pem`");
    }
}
