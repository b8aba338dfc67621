// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.io.IOException;
import java.util.Map;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Reads the SubjectPublicKeyInfo of an RSA, EC, Ed25519 or ML-DSA key. */
public final class PublicKeyFile {
    private static final String ED25519 = "1.3.101.112";
    private static final Map<ASN1ObjectIdentifier, Long> ML_DSA = Map.of(
            NISTObjectIdentifiers.id_ml_dsa_44, Ckp.CKP_ML_DSA_44,
            NISTObjectIdentifiers.id_ml_dsa_65, Ckp.CKP_ML_DSA_65,
            NISTObjectIdentifiers.id_ml_dsa_87, Ckp.CKP_ML_DSA_87);

    private PublicKeyFile() {}

    /** The key's type and value, for C_CreateObject. */
    public static Template template(byte[] encoded) {
        try {
            SubjectPublicKeyInfo info = SubjectPublicKeyInfo.getInstance(encoded);
            ASN1ObjectIdentifier algorithm = info.getAlgorithm().getAlgorithm();
            AttributeSet.Builder known = AttributeSet.builder();
            long type;
            if (algorithm.equals(PKCSObjectIdentifiers.rsaEncryption)) {
                RSAPublicKey key = RSAPublicKey.getInstance(info.parsePublicKey());
                known.put(Cka.CKA_MODULUS, org.bouncycastle.util.BigIntegers.asUnsignedByteArray(key.getModulus()))
                        .put(
                                Cka.CKA_PUBLIC_EXPONENT,
                                org.bouncycastle.util.BigIntegers.asUnsignedByteArray(key.getPublicExponent()));
                type = Ckk.CKK_RSA;
            } else if (algorithm.equals(X9ObjectIdentifiers.id_ecPublicKey)) {
                known.put(
                        Cka.CKA_EC_PARAMS,
                        info.getAlgorithm().getParameters().toASN1Primitive().getEncoded());
                type = Ckk.CKK_EC;
            } else if (algorithm.getId().equals(ED25519)) {
                known.put(Cka.CKA_EC_PARAMS, algorithm.getEncoded());
                type = Ckk.CKK_EC_EDWARDS;
            } else if (ML_DSA.containsKey(algorithm)) {
                known.put(Cka.CKA_PARAMETER_SET, ML_DSA.get(algorithm));
                type = Ckk.CKK_ML_DSA;
            } else {
                throw Fault.PUBLIC_KEY_INVALID.because("the public key must be an RSA, EC, Ed25519 or ML-DSA key");
            }
            return PrivateKeyFile.publicHalf(type, known.build(), encoded).toBuilder()
                    .put(Cka.CKA_KEY_TYPE, type)
                    .build();
        } catch (HsmException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // The parser throws many kinds of exception for malformed input.
            throw Fault.PUBLIC_KEY_INVALID.because("the public key is not a SubjectPublicKeyInfo", e);
        }
    }
}
