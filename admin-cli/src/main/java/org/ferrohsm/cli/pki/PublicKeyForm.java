// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.util.OpenSSHPublicKeyUtil;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;

/** The forms in which other programs take a public key. */
public enum PublicKeyForm {
    pem {
        @Override
        public byte[] write(byte[] info, String label) {
            return PemText.write("PUBLIC KEY", info).getBytes(StandardCharsets.US_ASCII);
        }
    },
    der {
        @Override
        public byte[] write(byte[] info, String label) {
            return info.clone();
        }
    },
    /** RFC 7517, RFC 8037. */
    jwk {
        @Override
        public byte[] write(byte[] info, String label) {
            String fields = jwk(info, label).entrySet().stream()
                    .map(field -> "\"" + field.getKey() + "\":\"" + field.getValue() + "\"")
                    .collect(Collectors.joining(","));
            return PlainText.json("{" + fields + "}\n").getBytes(StandardCharsets.UTF_8);
        }
    },
    /** A line for authorized_keys. */
    ssh {
        @Override
        public byte[] write(byte[] info, String label) {
            try {
                byte[] blob = OpenSSHPublicKeyUtil.encodePublicKey(PublicKeyFactory.createKey(info));
                int length = new BigInteger(1, Arrays.copyOf(blob, Integer.BYTES)).intValueExact();
                String type = new String(blob, Integer.BYTES, length, StandardCharsets.US_ASCII);
                String comment = PlainText.line(label).strip();
                return (type + " " + Base64.getEncoder().encodeToString(blob) + (" " + comment).stripTrailing() + "\n")
                        .getBytes(StandardCharsets.UTF_8);
            } catch (IOException | IllegalArgumentException e) {
                throw unsupported("OpenSSH");
            }
        }
    };

    private static final Map<String, String> CURVES = Map.of(
            "1.2.840.10045.3.1.7", "P-256",
            "1.3.132.0.34", "P-384",
            "1.3.132.0.35", "P-521",
            "1.3.132.0.10", "secp256k1");

    private static final Map<String, String> OCTET_CURVES =
            Map.of("1.3.101.110", "X25519", "1.3.101.111", "X448", "1.3.101.112", "Ed25519", "1.3.101.113", "Ed448");

    /**
     * The key in this form.
     *
     * @param info SubjectPublicKeyInfo
     * @param label what the key is called
     */
    public abstract byte[] write(byte[] info, String label);

    private static Map<String, String> jwk(byte[] encoded, String label) {
        SubjectPublicKeyInfo info = SubjectPublicKeyInfo.getInstance(encoded);
        Map<String, String> fields = new LinkedHashMap<>();
        String octets = OCTET_CURVES.get(info.getAlgorithm().getAlgorithm().getId());
        if (octets != null) {
            fields.put("kty", "OKP");
            fields.put("crv", octets);
            fields.put("x", base64(info.getPublicKeyData().getOctets()));
        } else {
            jwk(info, fields);
        }
        fields.put("kid", label.replaceAll("[\\p{Cntrl}\"\\\\]", "_"));
        return fields;
    }

    private static void jwk(SubjectPublicKeyInfo info, Map<String, String> fields) {
        AsymmetricKeyParameter key;
        try {
            key = PublicKeyFactory.createKey(info);
        } catch (IOException e) {
            throw unsupported("JWK");
        }
        if (key instanceof RSAKeyParameters rsa) {
            fields.put("kty", "RSA");
            fields.put("n", base64(unsigned(rsa.getModulus())));
            fields.put("e", base64(unsigned(rsa.getExponent())));
            return;
        }
        String curve = info.getAlgorithm().getParameters() instanceof ASN1ObjectIdentifier named
                ? CURVES.get(named.getId())
                : null;
        if (!(key instanceof ECPublicKeyParameters ec) || curve == null) {
            throw unsupported("JWK");
        }
        fields.put("kty", "EC");
        fields.put("crv", curve);
        fields.put("x", base64(ec.getQ().getAffineXCoord().getEncoded()));
        fields.put("y", base64(ec.getQ().getAffineYCoord().getEncoded()));
    }

    private static byte[] unsigned(BigInteger number) {
        byte[] bytes = number.toByteArray();
        return bytes[0] == 0 ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes;
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static CliException unsupported(String form) {
        return new CliException(ExitCode.UNSUPPORTED, form + " does not support this type of key: use pem or der");
    }
}
