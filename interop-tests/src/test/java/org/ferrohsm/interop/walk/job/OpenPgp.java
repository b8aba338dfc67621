// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.util.BigIntegers;
import org.ferrohsm.interop.walk.Node;

/** Enough of OpenPGP's version 4 to make a packet of a bare signature. {@code key} is the body of a key's packet. */
record OpenPgp(byte[] key) {
    static final int DOCUMENT = 0x00;
    static final int CERTIFICATION = 0x13;
    static final int KEY_REVOCATION = 0x20;
    static final int SUBKEY_BINDING = 0x18;
    static final int PRIMARY_BINDING = 0x19;

    private static final int RSA = 1;
    private static final int ECDSA = 19;

    /** The primary key of a certificate whose packets have the legacy header. */
    static OpenPgp primaryOf(byte[] certificate) {
        int width = 1 << (certificate[0] & 3);
        int length = new BigInteger(1, certificate, 1, width).intValue();
        return new OpenPgp(Arrays.copyOfRange(certificate, 1 + width, 1 + width + length));
    }

    /** An Ed25519 key of the same age. */
    OpenPgp subkey(PublicKey ed25519) {
        byte[] point = Arrays.copyOfRange(ed25519.getEncoded(), 11, 44);
        point[0] = 0x40;
        return new OpenPgp(join(
                Arrays.copyOf(key, 5),
                HexFormat.of().parseHex("16092b06010401da470f01"),
                number(new BigInteger(1, point))));
    }

    byte[] asHashed() {
        return join(new byte[] {(byte) 0x99}, length(key), key);
    }

    /** The hashed fields of a signature by this key, made when the key was. */
    byte[] fields(int type, byte[]... more) {
        byte[] area = join(
                subpacket(2, Arrays.copyOfRange(key, 1, 5)),
                subpacket(33, join(new byte[] {4}, fingerprint())),
                join(more));
        return join(new byte[] {4, (byte) type, key[5], 8}, length(area), area);
    }

    /** All that a signature with these fields hashes. */
    static byte[] hashed(byte[] before, byte[] fields) {
        return join(
                before,
                fields,
                new byte[] {4, -1},
                ByteBuffer.allocate(4).putInt(fields.length).array());
    }

    /** The body of a signature's packet, from a signature as OpenSSL reads it. */
    byte[] signature(byte[] before, byte[] fields, byte[] bare) {
        byte[] issuer = subpacket(16, Arrays.copyOfRange(fingerprint(), 12, 20));
        Stream<BigInteger> numbers = switch (key[5]) {
            case RSA -> Stream.of(new BigInteger(1, bare));
            case ECDSA ->
                Stream.of(ASN1Sequence.getInstance(bare).toArray())
                        .map(each -> ASN1Integer.getInstance(each).getValue());
            default -> Stream.of(new BigInteger(1, bare, 0, 32), new BigInteger(1, bare, 32, 32));
        };
        return join(
                fields,
                length(issuer),
                issuer,
                Arrays.copyOf(Route.sha256(hashed(before, fields)), 2),
                join(numbers.map(OpenPgp::number).toArray(byte[][]::new)));
    }

    static byte[] packet(int tag, byte[] body) {
        return join(new byte[] {(byte) (0x81 | tag << 2)}, length(body), body);
    }

    static byte[] subpacket(int type, byte[] body) {
        return ByteBuffer.allocate(6 + body.length)
                .put((byte) -1)
                .putInt(body.length + 1)
                .put((byte) type)
                .put(body)
                .array();
    }

    private byte[] fingerprint() {
        return Node.unchecked(() -> MessageDigest.getInstance("SHA-1").digest(asHashed()));
    }

    private static byte[] number(BigInteger value) {
        return join(
                ByteBuffer.allocate(2).putShort((short) value.bitLength()).array(),
                BigIntegers.asUnsignedByteArray(value));
    }

    private static byte[] length(byte[] bytes) {
        return ByteBuffer.allocate(2).putShort((short) bytes.length).array();
    }

    static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Stream.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
