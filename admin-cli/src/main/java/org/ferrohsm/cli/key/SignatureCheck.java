// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.BouncyCastle;
import org.ferrohsm.cli.pki.MlDsaCheck;
import org.ferrohsm.sandbox.Limits;

/** Reads data once, for both what a service has to sign and the check of its answer. The token's code does not verify. */
final class SignatureCheck {
    static final String EDDSA = "EdDSA";

    /** Ed25519 and ML-DSA sign the data itself, and the service takes no more than this. */
    static final int MOST_UNHASHED = 63 << 20;

    private static final int PART = 1 << 16;

    private final Signature verifier;
    private final byte[] input;

    private SignatureCheck(Signature verifier, byte[] input) {
        this.verifier = verifier;
        this.input = input;
    }

    /**
     * How a key signs.
     *
     * @param type the key's type, as the service names it
     * @param algorithm a name from JWS, such as ES256
     */
    record Method(String type, String algorithm) {
        boolean signsDigest() {
            return !algorithm.equals(EDDSA) && !isMlDsa();
        }

        boolean isMlDsa() {
            return algorithm.startsWith("ML-DSA");
        }

        private boolean isInJdk() {
            return !type.equals("ec:secp256k1");
        }
    }

    static boolean verifies(InputStream data, Method method, byte[] publicKeyInfo, byte[] signature)
            throws IOException {
        return method.isMlDsa()
                ? MlDsaCheck.verifies(MlDsaCheck.mu(data, publicKeyInfo), publicKeyInfo, signature)
                : read(data, method, publicKeyInfo, false).accepts(signature);
    }

    /** {@code keepsData} is for a module, which must see them. Not for ML-DSA, which has {@link MlDsaCheck}. */
    static SignatureCheck read(InputStream data, Method method, byte[] publicKeyInfo, boolean keepsData)
            throws IOException {
        String algorithm = method.algorithm;
        try {
            Signature verifier = verifier(method, publicKeyInfo);
            if (keepsData || !method.signsDigest()) {
                int most = keepsData ? Limits.DATA_BYTES : MOST_UNHASHED;
                byte[] whole = data.readNBytes(most + 1);
                if (whole.length > most) {
                    throw keepsData
                            ? tooLongForModule()
                            : new CliException(
                                    ExitCode.INVALID,
                                    "an Ed25519 key can sign at most 63 MiB through the service: sign a file of checksums");
                }
                verifier.update(whole);
                return new SignatureCheck(verifier, whole);
            }
            MessageDigest digest = MessageDigest.getInstance(hash(algorithm));
            byte[] part = new byte[PART];
            for (int length = data.read(part); length >= 0; length = data.read(part)) {
                digest.update(part, 0, length);
                verifier.update(part, 0, length);
            }
            return new SignatureCheck(verifier, digest.digest());
        } catch (GeneralSecurityException e) {
            throw new CliException(
                    ExitCode.INVALID, "the public key cannot verify " + algorithm + ": " + e.getMessage());
        }
    }

    static CliException tooLongForModule() {
        return new CliException(ExitCode.INVALID, "--send-data takes at most 64 KiB, since no module sees more");
    }

    /** The data's digest or, for Ed25519 or a module, the data. */
    byte[] input() {
        return input;
    }

    /** Can be asked once. */
    boolean accepts(byte[] signature) {
        try {
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static Signature verifier(Method method, byte[] publicKeyInfo) throws GeneralSecurityException {
        String algorithm = method.algorithm;
        String family = switch (algorithm.substring(0, 2)) {
            case "ES" -> "EC";
            case "RS", "PS" -> "RSA";
            default -> "Ed25519";
        };
        String bits = algorithm.substring(2);
        String name = switch (algorithm.substring(0, 2)) {
            case "ES" -> "SHA" + bits + "withECDSA";
            case "RS" -> "SHA" + bits + "withRSA";
            case "PS" -> "RSASSA-PSS";
            default -> family;
        };
        KeyFactory keys = method.isInJdk()
                ? KeyFactory.getInstance(family)
                : KeyFactory.getInstance(family, BouncyCastle.PROVIDER);
        PublicKey key = keys.generatePublic(new X509EncodedKeySpec(publicKeyInfo));
        Signature verifier =
                method.isInJdk() ? Signature.getInstance(name) : Signature.getInstance(name, BouncyCastle.PROVIDER);
        if (algorithm.startsWith("PS")) {
            String hash = hash(algorithm);
            verifier.setParameter(new PSSParameterSpec(
                    hash, "MGF1", new MGF1ParameterSpec(hash), Integer.parseInt(bits) / Byte.SIZE, 1));
        }
        verifier.initVerify(key);
        return verifier;
    }

    private static String hash(String algorithm) {
        return "SHA-" + algorithm.substring(2);
    }
}
