// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.key;

import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.XECPrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.attribute.EmbeddedPublicKeys;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/** Software private keys as templates, for import. */
final class PrivateKeys {
    private PrivateKeys() {}

    /** The attributes that say which key it is. {@code encoded} is its PKCS#8, if it has one. */
    static Template.Builder template(PrivateKey key, byte @Nullable [] encoded) throws InvalidKeyException {
        List<byte[]> publicKeys = publicKeysIn(encoded);
        KeyKind kind = KeyKind.of(key);
        PrivateKey translated = translate(kind, key);
        Template.Builder template =
                Template.builder().put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY).put(Cka.CKA_KEY_TYPE, kind.keyType());
        publicKeys.forEach(info -> template.put(Cka.CKA_PUBLIC_KEY_INFO, info));
        if (kind.hasParameterSets()) {
            putPqc(template, translated.getEncoded());
        } else if (translated instanceof RSAPrivateKey rsa) {
            putRsa(template, rsa);
        } else if (translated instanceof ECPrivateKey ec) {
            NamedCurve curve = NamedCurve.of(ec.getParams())
                    .orElseThrow(() -> new InvalidKeyException("the token does not support the key's curve"));
            template.put(Cka.CKA_EC_PARAMS, curve.ecParams())
                    .put(
                            Cka.CKA_VALUE,
                            PublicKeys.fixed(
                                    ec.getS(), (ec.getParams().getOrder().bitLength() + 7) / 8));
        } else if (FiniteFields.has(translated)) {
            FiniteFields.put(template, translated);
        } else if (OctetCurve.of(translated).isPresent()) {
            template.put(Cka.CKA_EC_PARAMS, OctetCurve.of(translated).get().ecParams())
                    .put(
                            Cka.CKA_VALUE,
                            octets(translated)
                                    .orElseThrow(
                                            () -> new InvalidKeyException("the private key's bytes cannot be read")));
        } else {
            throw new InvalidKeyException("unsupported type of key: " + translated.getClass());
        }
        return template;
    }

    /** For the token to compare with the private key. The JDK does not, and it reads more encodings than the token. */
    private static List<byte[]> publicKeysIn(byte @Nullable [] encoded) {
        if (encoded == null) {
            return List.of();
        }
        try {
            return EmbeddedPublicKeys.of(encoded);
        } catch (HsmException notDer) {
            return List.of();
        }
    }

    private static Optional<byte[]> octets(PrivateKey key) {
        if (key instanceof EdECPrivateKey edwards) {
            return edwards.getBytes();
        }
        return key instanceof XECPrivateKey montgomery ? montgomery.getScalar() : Optional.empty();
    }

    private static void putPqc(Template.Builder template, byte[] encoded) throws InvalidKeyException {
        try {
            PqcEncoding read = PqcEncoding.ofPrivateInfo(encoded);
            template.put(Cka.CKA_PARAMETER_SET, read.set().number());
            if (read.seed().length > 0) {
                template.put(Cka.CKA_SEED, read.seed());
            }
            if (read.value().length > 0) {
                template.put(Cka.CKA_VALUE, read.value());
            }
            read.wipe();
        } catch (InvalidKeySpecException e) {
            throw new InvalidKeyException(e.getMessage(), e);
        } finally {
            Arrays.fill(encoded, (byte) 0);
        }
    }

    private static void putRsa(Template.Builder template, RSAPrivateKey rsa) {
        template.put(Cka.CKA_MODULUS, PublicKeys.unsigned(rsa.getModulus()))
                .put(Cka.CKA_PRIVATE_EXPONENT, PublicKeys.unsigned(rsa.getPrivateExponent()));
        if (rsa instanceof RSAPrivateCrtKey crt) {
            template.put(Cka.CKA_PUBLIC_EXPONENT, PublicKeys.unsigned(crt.getPublicExponent()))
                    .put(Cka.CKA_PRIME_1, PublicKeys.unsigned(crt.getPrimeP()))
                    .put(Cka.CKA_PRIME_2, PublicKeys.unsigned(crt.getPrimeQ()))
                    .put(Cka.CKA_EXPONENT_1, PublicKeys.unsigned(crt.getPrimeExponentP()))
                    .put(Cka.CKA_EXPONENT_2, PublicKeys.unsigned(crt.getPrimeExponentQ()))
                    .put(Cka.CKA_COEFFICIENT, PublicKeys.unsigned(crt.getCrtCoefficient()));
        }
    }

    private static PrivateKey translate(KeyKind kind, PrivateKey key) throws InvalidKeyException {
        if (key instanceof RSAPrivateKey
                || key instanceof ECPrivateKey
                || FiniteFields.has(key)
                || OctetCurve.of(key).isPresent()) {
            return key;
        }
        byte[] encoded = key.getEncoded();
        if (encoded == null) {
            throw new InvalidKeyException("the key has no encoding, so it cannot be imported");
        }
        try {
            return Platform.keyFactory(kind.algorithm()).generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (InvalidKeySpecException e) {
            throw new InvalidKeyException("the JDK rejects the private key", e);
        }
    }
}
