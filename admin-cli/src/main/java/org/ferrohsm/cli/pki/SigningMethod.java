// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Locale;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.bouncycastle.util.BigIntegers;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.PssParameters;

/**
 * How a key signs, as other programs expect it.
 *
 * @param call the mechanism
 * @param algorithm the OBJECT IDENTIFIER in certificates; null where it is that of the key
 * @param isDsa whether the token gives two numbers, for which other programs have a DER structure
 */
public record SigningMethod(MechanismCall call, String algorithm, boolean isDsa) {
    /** The hash functions by the names that users type. */
    public enum Hash {
        sha256(
                Ckm.CKM_SHA256,
                Ckg.CKG_MGF1_SHA256,
                32,
                Ckm.CKM_SHA256_RSA_PKCS_PSS,
                Ckm.CKM_SHA256_RSA_PKCS,
                Ckm.CKM_ECDSA_SHA256,
                Ckm.CKM_SHA256_HMAC,
                "11",
                "2"),
        sha384(
                Ckm.CKM_SHA384,
                Ckg.CKG_MGF1_SHA384,
                48,
                Ckm.CKM_SHA384_RSA_PKCS_PSS,
                Ckm.CKM_SHA384_RSA_PKCS,
                Ckm.CKM_ECDSA_SHA384,
                Ckm.CKM_SHA384_HMAC,
                "12",
                "3"),
        sha512(
                Ckm.CKM_SHA512,
                Ckg.CKG_MGF1_SHA512,
                64,
                Ckm.CKM_SHA512_RSA_PKCS_PSS,
                Ckm.CKM_SHA512_RSA_PKCS,
                Ckm.CKM_ECDSA_SHA512,
                Ckm.CKM_SHA512_HMAC,
                "13",
                "4");

        private final long digest;
        private final long mask;
        private final int length;
        private final long pss;
        private final long rsa;
        private final long ecdsa;
        private final long hmac;
        private final String rsaArc;
        private final String ecdsaArc;

        Hash(
                long digest,
                long mask,
                int length,
                long pss,
                long rsa,
                long ecdsa,
                long hmac,
                String rsaArc,
                String ecdsaArc) {
            this.digest = digest;
            this.mask = mask;
            this.length = length;
            this.pss = pss;
            this.rsa = rsa;
            this.ecdsa = ecdsa;
            this.hmac = hmac;
            this.rsaArc = rsaArc;
            this.ecdsaArc = ecdsaArc;
        }

        private MechanismCall rsa(boolean padded) {
            return padded ? new MechanismCall(pss, new PssParameters(digest, mask, length)) : MechanismCall.of(rsa);
        }
    }

    /** How a key of type CKK_* signs; {@code pss} says which padding RSA has. */
    public static SigningMethod of(long keyType, Hash hash, boolean pss) {
        if (keyType == Ckk.CKK_RSA) {
            return new SigningMethod(hash.rsa(pss), "1.2.840.113549.1.1." + hash.rsaArc, false);
        }
        if (keyType == Ckk.CKK_EC) {
            return new SigningMethod(MechanismCall.of(hash.ecdsa), "1.2.840.10045.4.3." + hash.ecdsaArc, true);
        }
        if (keyType == Ckk.CKK_GENERIC_SECRET) {
            return new SigningMethod(MechanismCall.of(hash.hmac), "", false);
        }
        long whole = keyType == Ckk.CKK_EC_EDWARDS
                ? Ckm.CKM_EDDSA
                : keyType == Ckk.CKK_ML_DSA ? Ckm.CKM_ML_DSA : keyType == Ckk.CKK_SLH_DSA ? Ckm.CKM_SLH_DSA : 0;
        if (whole == 0) {
            throw new CliException(
                    ExitCode.UNSUPPORTED,
                    "a key of type " + Ckk.name(keyType).replace("CKK_", "").toLowerCase(Locale.ROOT)
                            + " cannot sign: use an RSA, EC, Ed25519, ML-DSA, SLH-DSA or HMAC key");
        }
        return new SigningMethod(MechanismCall.of(whole), "", false);
    }

    /** The AlgorithmIdentifier for certificates that a key with this one signs. */
    AlgorithmIdentifier identifier(AlgorithmIdentifier key) {
        if (algorithm.isEmpty()) {
            return new AlgorithmIdentifier(key.getAlgorithm());
        }
        ASN1ObjectIdentifier name = new ASN1ObjectIdentifier(algorithm);
        return isDsa ? new AlgorithmIdentifier(name) : new AlgorithmIdentifier(name, DERNull.INSTANCE);
    }

    /** A signature of the token as other programs take it. */
    public byte[] outside(byte[] signature) {
        if (!isDsa) {
            return signature;
        }
        int half = signature.length / 2;
        try {
            return new DERSequence(new ASN1Integer[] {
                        new ASN1Integer(new BigInteger(1, signature, 0, half)),
                        new ASN1Integer(new BigInteger(1, signature, half, half))
                    })
                    .getEncoded();
        } catch (IOException e) {
            throw Fault.GENERAL_ERROR.because("a signature could not be encoded", e);
        }
    }

    /**
     * A signature of other programs as the token takes it; one that the token itself gave stays as it is.
     *
     * @param publicKeyInfo of the key that verifies it
     */
    public byte[] inside(byte[] signature, byte[] publicKeyInfo) {
        if (!isDsa) {
            return signature;
        }
        try {
            int width = width(publicKeyInfo);
            if (signature.length == 2 * width) {
                return signature;
            }
            ASN1Sequence numbers = ASN1Sequence.getInstance(signature);
            byte[] inside = Arrays.copyOf(number(numbers, 0, width), 2 * width);
            System.arraycopy(number(numbers, 1, width), 0, inside, width, width);
            return inside;
        } catch (IOException | IllegalArgumentException | ClassCastException | ArrayIndexOutOfBoundsException e) {
            throw Fault.SIGNATURE_INVALID.because("this is not an ECDSA signature", e);
        }
    }

    /** Bytes of each of the two numbers. */
    private static int width(byte[] publicKeyInfo) throws IOException {
        ECPublicKeyParameters key = (ECPublicKeyParameters) PublicKeyFactory.createKey(publicKeyInfo);
        return BigIntegers.getUnsignedByteLength(key.getParameters().getN());
    }

    private static byte[] number(ASN1Sequence numbers, int index, int width) {
        return BigIntegers.asUnsignedByteArray(
                width, ASN1Integer.getInstance(numbers.getObjectAt(index)).getPositiveValue());
    }
}
