// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import static org.bouncycastle.util.Arrays.concatenate;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.bcpg.BCPGInputStream;
import org.bouncycastle.bcpg.BCPGKey;
import org.bouncycastle.bcpg.ContainedPacket;
import org.bouncycastle.bcpg.DSAPublicBCPGKey;
import org.bouncycastle.bcpg.ECDSAPublicBCPGKey;
import org.bouncycastle.bcpg.Ed25519PublicBCPGKey;
import org.bouncycastle.bcpg.EdDSAPublicBCPGKey;
import org.bouncycastle.bcpg.PublicKeyAlgorithmTags;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.bcpg.RSAPublicBCPGKey;
import org.bouncycastle.bcpg.SignaturePacket;
import org.bouncycastle.bcpg.SignatureSubpacket;
import org.bouncycastle.bcpg.UserAttributePacket;
import org.bouncycastle.bcpg.UserAttributeSubpacket;
import org.bouncycastle.bcpg.UserIDPacket;
import org.bouncycastle.bcpg.sig.IssuerFingerprint;
import org.bouncycastle.bcpg.sig.SignatureCreationTime;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.operator.PGPContentVerifier;
import org.bouncycastle.openpgp.operator.bc.BcKeyFingerprintCalculator;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentVerifierBuilderProvider;
import org.bouncycastle.openpgp.operator.bc.BcPGPKeyConverter;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/** A public key with its creation time, on which its fingerprint depends. */
public final class OpenPgpKey {
    /** The curve of the EdDSA keys of version 4, which gpg, apt and rpm all know. */
    private static final ASN1ObjectIdentifier ED25519 = new ASN1ObjectIdentifier("1.3.6.1.4.1.11591.15.1");

    private static final byte[] NATIVE_POINT = {0x40};

    private static final Map<ASN1ObjectIdentifier, KeyType> CURVES = Map.of(
            SECObjectIdentifiers.secp256r1, KeyType.P256,
            SECObjectIdentifiers.secp384r1, KeyType.P384,
            SECObjectIdentifiers.secp521r1, KeyType.P521);

    /** Longer numbers would let a small file keep the verifier busy. */
    private static final int LONGEST_RSA_EXPONENT = 64;

    private static final int LONGEST_DSA_PRIME = 4096;

    private final PublicKeyPacket packet;
    private final PGPPublicKey parsed;

    public OpenPgpKey(PublicKeyPacket packet) {
        this.packet = packet;
        try {
            this.parsed = new PGPPublicKey(packet, new BcKeyFingerprintCalculator());
        } catch (PGPException e) {
            throw Fault.DATA_INVALID.because("an OpenPGP key is damaged", e);
        }
    }

    /** {@link KeyType#OTHER} unless it is of a type that this {@link #supports}. */
    public KeyType type() {
        BCPGKey key = packet.getKey();
        if (key instanceof ECDSAPublicBCPGKey point) {
            return CURVES.getOrDefault(point.getCurveOID(), KeyType.OTHER);
        }
        if (key instanceof Ed25519PublicBCPGKey
                || (key instanceof EdDSAPublicBCPGKey point
                        && point.getCurveOID().equals(ED25519))) {
            return KeyType.ED25519;
        }
        return key instanceof RSAPublicBCPGKey ? KeyType.RSA : KeyType.OTHER;
    }

    public static boolean supports(KeyType type) {
        return Set.of(KeyType.RSA, KeyType.P256, KeyType.P384, KeyType.P521, KeyType.ED25519)
                .contains(type);
    }

    /** The shortest hash that gpg accepts from such a key. */
    public static Sha2 shortestHash(KeyType type) {
        return type == KeyType.P521 ? Sha2.SHA512 : type == KeyType.P384 ? Sha2.SHA384 : Sha2.SHA256;
    }

    /** The type must be one that this {@link #supports}. */
    public static OpenPgpKey of(KeyType type, byte[] publicKeyInfo, Instant created) {
        try {
            SubjectPublicKeyInfo info = SubjectPublicKeyInfo.getInstance(publicKeyInfo);
            byte[] point = info.getPublicKeyData().getOctets();
            BCPGKey key;
            int algorithm;
            if (type == KeyType.RSA) {
                RSAPublicKey rsa = RSAPublicKey.getInstance(info.parsePublicKey());
                key = new RSAPublicBCPGKey(rsa.getModulus(), rsa.getPublicExponent());
                algorithm = PublicKeyAlgorithmTags.RSA_GENERAL;
            } else if (type == KeyType.ED25519) {
                key = new EdDSAPublicBCPGKey(ED25519, new BigInteger(1, concatenate(NATIVE_POINT, point)));
                algorithm = PublicKeyAlgorithmTags.EDDSA_LEGACY;
            } else {
                key = new ECDSAPublicBCPGKey(
                        ASN1ObjectIdentifier.getInstance(info.getAlgorithm().getParameters()),
                        new BigInteger(1, point));
                algorithm = PublicKeyAlgorithmTags.ECDSA;
            }
            return new OpenPgpKey(new PublicKeyPacket(
                    PublicKeyPacket.VERSION_4,
                    algorithm,
                    Date.from(Instant.ofEpochSecond(created.getEpochSecond())),
                    key));
        } catch (IOException | IllegalArgumentException e) {
            throw Fault.PUBLIC_KEY_INVALID.because("the public key is malformed", e);
        }
    }

    /** Whether it is this key, whenever that was created. */
    public boolean is(byte[] publicKeyInfo) {
        if (type() == KeyType.OTHER || publicKeyInfo.length == 0) {
            return false;
        }
        return SubjectPublicKeyInfo.getInstance(publicKeyInfo)
                .equals(SubjectPublicKeyInfo.getInstance(publicKeyInfo()));
    }

    public byte[] publicKeyInfo() {
        try {
            // The converter would test the modulus for primality, which takes longer than a signature.
            if (packet.getKey() instanceof RSAPublicBCPGKey rsa) {
                return new SubjectPublicKeyInfo(
                                new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                                new RSAPublicKey(rsa.getModulus(), rsa.getPublicExponent()))
                        .getEncoded();
            }
            return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(new BcPGPKeyConverter().getPublicKey(parsed))
                    .getEncoded();
        } catch (IOException | PGPException | RuntimeException e) {
            throw Fault.PUBLIC_KEY_INVALID.because(
                    "the OpenPGP key " + fingerprint() + " is malformed, or has an unsupported type", e);
        }
    }

    /** In hexadecimal, as gpg prints it. */
    public String fingerprint() {
        return HexFormat.of().withUpperCase().formatHex(parsed.getFingerprint());
    }

    /** Whether a text is its fingerprint or its long key ID, as any program prints them. */
    public boolean isNamed(String text) {
        String digits = text.replaceAll("\\h|^0[xX]|!$", "").toUpperCase(Locale.ROOT);
        return digits.equals(fingerprint())
                || (digits.length() == 16 && fingerprint().endsWith(digits));
    }

    public Instant created() {
        return packet.getTime().toInstant();
    }

    /** The detached signature of a file or, with {@code isText}, the signature of a {@link ClearText}. */
    public UnsignedPacket signing(HashState document, boolean isText, Sha2 hash, Instant now) {
        return unsigned(
                isText ? PGPSignature.CANONICAL_TEXT_DOCUMENT : PGPSignature.BINARY_DOCUMENT,
                document,
                hash,
                now,
                List.of());
    }

    UnsignedPacket unsigned(int type, HashState before, Sha2 hash, Instant now, List<SignatureSubpacket> more) {
        // gpg rejects a signature that is older than its key, and the nodes' clocks can differ.
        Instant time = now.isBefore(created()) ? created() : now;
        SignatureSubpacket[] hashed = Stream.concat(
                        Stream.of(
                                new IssuerFingerprint(false, PublicKeyPacket.VERSION_4, parsed.getFingerprint()),
                                new SignatureCreationTime(false, Date.from(time))),
                        more.stream())
                .toArray(SignatureSubpacket[]::new);
        return new UnsignedPacket(parsed, type, hash, hashed, before);
    }

    /** Whether a file is exactly one signature of a document by this key. Text must be canonical already. */
    public boolean hasSigned(InputStream document, byte[] signatureFile) throws IOException {
        PGPSignature signature;
        try {
            BCPGInputStream packets = Packets.read(signatureFile);
            signature = new PGPSignature(packets);
            if (packets.nextPacketTag() >= 0 || signature.getSignatureType() > PGPSignature.CANONICAL_TEXT_DOCUMENT) {
                return false;
            }
        } catch (IOException | PGPException | RuntimeException e) {
            return false;
        }
        return verifies(signature, document);
    }

    /** Whether a signature names this key, or none. That does not make it valid. */
    boolean isIssuerOf(SignaturePacket signature) {
        return signature.getKeyID() == 0
                || signature.getKeyID() == parsed.getKeyID()
                || Stream.of(Objects.requireNonNullElse(signature.getHashedSubPackets(), new SignatureSubpacket[0]))
                        .anyMatch(each -> each instanceof IssuerFingerprint issuer
                                && Arrays.equals(issuer.getFingerprint(), parsed.getFingerprint()));
    }

    boolean verifies(SignaturePacket signature, byte[] signed) {
        BCPGKey key = packet.getKey();
        if ((key instanceof RSAPublicBCPGKey rsa && rsa.getPublicExponent().bitLength() > LONGEST_RSA_EXPONENT)
                || (key instanceof DSAPublicBCPGKey dsa
                        && (dsa.getP().bitLength() > LONGEST_DSA_PRIME
                                || dsa.getQ().bitLength() > 256))) {
            return false;
        }
        try {
            return verifies(
                    new PGPSignature(Packets.read(Packets.encode(List.of(signature)))),
                    new ByteArrayInputStream(signed));
        } catch (IOException | PGPException e) {
            return false;
        }
    }

    private boolean verifies(PGPSignature signature, InputStream signed) throws IOException {
        try {
            // PGPSignature would make text canonical in a way of its own.
            PGPContentVerifier verifier = new BcPGPContentVerifierBuilderProvider()
                    .get(signature.getKeyAlgorithm(), signature.getHashAlgorithm())
                    .build(parsed);
            signed.transferTo(verifier.getOutputStream());
            verifier.getOutputStream().write(signature.getSignatureTrailer());
            return signature.getVersion() == PublicKeyPacket.VERSION_4 && verifier.verify(signature.getSignature());
        } catch (PGPException | RuntimeException e) {
            return false;
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OpenPgpKey key && Arrays.equals(hashed(packet), hashed(key.packet));
    }

    @Override
    public int hashCode() {
        return Long.hashCode(parsed.getKeyID());
    }

    PublicKeyPacket packet() {
        return packet;
    }

    /** A key, a user ID or a photo as a signature covers it (RFC 9580 section 5.2.4). */
    static byte[] hashed(ContainedPacket part) {
        if (part instanceof UserIDPacket user) {
            return hashed(0xb4, user.getRawID());
        }
        try {
            if (part instanceof UserAttributePacket photo) {
                ByteArrayOutputStream content = new ByteArrayOutputStream();
                for (UserAttributeSubpacket each : photo.getSubpackets()) {
                    each.encode(content);
                }
                return hashed(0xd1, content.toByteArray());
            }
            byte[] key = ((PublicKeyPacket) part).getEncodedContents();
            return ByteBuffer.allocate(1 + Short.BYTES + key.length)
                    .put((byte) 0x99)
                    .putShort((short) key.length)
                    .put(key)
                    .array();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] hashed(int tag, byte[] content) {
        return ByteBuffer.allocate(1 + Integer.BYTES + content.length)
                .put((byte) tag)
                .putInt(content.length)
                .put(content)
                .array();
    }
}
