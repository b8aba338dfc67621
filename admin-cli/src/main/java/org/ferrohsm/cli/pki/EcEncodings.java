// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.util.Enumeration;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.math.ec.ECPoint;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * Writes EC keys in the one way that every verifier reads: with the curve's name and an uncompressed point (RFC 5480). Other
 * keys stay as they are.
 */
final class EcEncodings {
    private EcEncodings() {}

    /** Of a SubjectPublicKeyInfo. */
    static byte[] publicKey(byte[] encoded) {
        try {
            SubjectPublicKeyInfo key = SubjectPublicKeyInfo.getInstance(encoded);
            if (!isEc(key.getAlgorithm())) {
                return encoded;
            }
            ASN1ObjectIdentifier name = curve(key.getAlgorithm());
            X9ECParameters curve = ECNamedCurveTable.getByOID(name);
            if (curve == null) {
                return encoded;
            }
            ECPoint point = curve.getCurve().decodePoint(key.getPublicKeyData().getOctets());
            return new SubjectPublicKeyInfo(named(name), point.getEncoded(false)).getEncoded();
        } catch (CliException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // Bouncy Castle reports malformed ASN.1 with many kinds of exception.
            throw new CliException(ExitCode.INVALID, "a public key is damaged, or is not a SubjectPublicKeyInfo");
        }
    }

    /** Of PKCS#8, as a copy for the caller to close. It keeps the point, which the token compares with its own. */
    static SecretBytes privateKey(byte[] pkcs8, String file) {
        try {
            PrivateKeyInfo key = PrivateKeyInfo.getInstance(pkcs8);
            AlgorithmIdentifier algorithm = key.getPrivateKeyAlgorithm();
            if (!isEc(algorithm) || algorithm.getParameters() instanceof ASN1ObjectIdentifier) {
                return SecretBytes.copyOf(pkcs8);
            }
            ASN1ObjectIdentifier name = curve(algorithm);
            ECPrivateKey given = ECPrivateKey.getInstance(key.parsePrivateKey());
            int bits = ECNamedCurveTable.getByOID(name).getN().bitLength();
            return SecretBytes.adopt(new PrivateKeyInfo(
                            named(name),
                            new ECPrivateKey(bits, given.getKey(), given.getPublicKey(), null),
                            null,
                            key.hasPublicKey() ? key.getPublicKeyData().getOctets() : null)
                    .getEncoded());
        } catch (CliException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new CliException(ExitCode.INVALID, "a private key in " + file + " is damaged");
        }
    }

    private static boolean isEc(AlgorithmIdentifier algorithm) {
        return algorithm.getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey);
    }

    private static AlgorithmIdentifier named(ASN1ObjectIdentifier curve) {
        return new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve);
    }

    /** All parameters must match, the generator too: with another one, anybody could claim any public key. */
    private static ASN1ObjectIdentifier curve(AlgorithmIdentifier algorithm) {
        if (algorithm.getParameters() instanceof ASN1ObjectIdentifier name) {
            return name;
        }
        X9ECParameters given = X9ECParameters.getInstance(algorithm.getParameters());
        for (Enumeration<?> names = ECNamedCurveTable.getNames(); names.hasMoreElements(); ) {
            String name = (String) names.nextElement();
            if (ECNamedCurveTable.getByNameLazy(name).getCurve().equals(given.getCurve())) {
                X9ECParameters known = ECNamedCurveTable.getByName(name);
                if (known.getG().equals(given.getG())
                        && known.getN().equals(given.getN())
                        && (given.getH() == null || given.getH().equals(known.getH()))) {
                    return ECNamedCurveTable.getOID(name);
                }
            }
        }
        throw new CliException(
                ExitCode.UNSUPPORTED, "a key has explicit curve parameters that are not those of any known curve");
    }
}
