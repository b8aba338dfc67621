// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.NewKey;

/** What a private key in PKCS#8 says of itself and of its public half. */
public final class PrivateKeyFile {
    private static final String NIST = "2.16.840.1.101.3.4.";

    /** CKK_* by the object identifier of the algorithm (RFC 8017, 5480, 8410, 9881, 9909, 9935). */
    private static final Map<String, Long> TYPES = types();

    private PrivateKeyFile() {}

    /**
     * CKK_* of a PrivateKeyInfo.
     *
     * @throws org.ferrohsm.core.fault.HsmException WRAPPED_KEY_INVALID if it is none, or of an algorithm that tokens lack
     */
    public static long keyType(SecretBytes pkcs8) {
        String algorithm = pkcs8.use(bytes -> {
            try {
                return PrivateKeyInfo.getInstance(bytes)
                        .getPrivateKeyAlgorithm()
                        .getAlgorithm()
                        .getId();
            } catch (IllegalArgumentException e) {
                throw Fault.WRAPPED_KEY_INVALID.because("this is not a PKCS#8 private key", e);
            }
        });
        Long type = TYPES.get(algorithm);
        if (type == null) {
            throw Fault.WRAPPED_KEY_INVALID.because(
                    "private keys for the algorithm " + algorithm + " are not supported");
        }
        return type;
    }

    /** The attributes that make the private half, its secrets among them. */
    public static Template privateHalf(NewKey key) {
        Template.Builder half = Template.builder();
        key.attributes().asMap().forEach(half::put);
        for (long type : key.secrets().types()) {
            SecretBytes value = key.secrets().get(type);
            if (value != null) {
                half.put(type, value.<AttributeValue>use(AttributeValue::of));
            }
        }
        return half.build();
    }

    /**
     * The attributes that make the public half.
     *
     * @param known the private half's own public attributes
     * @param publicKeyInfo SubjectPublicKeyInfo of the pair
     */
    public static Template publicHalf(long keyType, AttributeSet known, byte[] publicKeyInfo) {
        Template.Builder half = Template.builder();
        if (keyType == Ckk.CKK_RSA) {
            return half.put(Cka.CKA_MODULUS, known.bytes(Cka.CKA_MODULUS))
                    .put(Cka.CKA_PUBLIC_EXPONENT, known.bytes(Cka.CKA_PUBLIC_EXPONENT))
                    .build();
        }
        byte[] key = SubjectPublicKeyInfo.getInstance(publicKeyInfo)
                .getPublicKeyData()
                .getOctets();
        if (known.contains(Cka.CKA_PARAMETER_SET)) {
            return half.put(Cka.CKA_PARAMETER_SET, known.number(Cka.CKA_PARAMETER_SET, 0))
                    .put(Cka.CKA_VALUE, key)
                    .build();
        }
        try {
            return half.put(Cka.CKA_EC_PARAMS, known.bytes(Cka.CKA_EC_PARAMS))
                    .put(Cka.CKA_EC_POINT, new DEROctetString(key).getEncoded())
                    .build();
        } catch (IOException e) {
            throw Fault.GENERAL_ERROR.because("a public point could not be encoded", e);
        }
    }

    private static Map<String, Long> types() {
        Map<String, Long> types = new HashMap<>();
        types.put("1.2.840.113549.1.1.1", Ckk.CKK_RSA);
        types.put("1.2.840.10045.2.1", Ckk.CKK_EC);
        types.put("1.3.101.110", Ckk.CKK_EC_MONTGOMERY);
        types.put("1.3.101.111", Ckk.CKK_EC_MONTGOMERY);
        types.put("1.3.101.112", Ckk.CKK_EC_EDWARDS);
        types.put("1.3.101.113", Ckk.CKK_EC_EDWARDS);
        for (int set = 17; set <= 19; set++) {
            types.put(NIST + "3." + set, Ckk.CKK_ML_DSA);
        }
        for (int set = 20; set <= 31; set++) {
            types.put(NIST + "3." + set, Ckk.CKK_SLH_DSA);
        }
        for (int set = 1; set <= 3; set++) {
            types.put(NIST + "4." + set, Ckk.CKK_ML_KEM);
        }
        return Map.copyOf(types);
    }
}
