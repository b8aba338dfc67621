// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.bouncycastle.bcpg.MPInteger;
import org.bouncycastle.bcpg.PublicKeyAlgorithmTags;
import org.bouncycastle.bcpg.RSAPublicBCPGKey;
import org.bouncycastle.bcpg.SignaturePacket;
import org.bouncycastle.bcpg.SignatureSubpacket;
import org.bouncycastle.bcpg.sig.IssuerKeyID;
import org.bouncycastle.openpgp.PGPPublicKey;

/** A signature packet that lacks only what the private key computes. */
public final class UnsignedPacket {
    private final PGPPublicKey key;
    private final int type;
    private final Sha2 hash;
    private final SignatureSubpacket[] hashed;
    private final byte[] digest;

    /** {@code before} is the hash of what is signed, which the packet's own hashed part follows. */
    UnsignedPacket(PGPPublicKey key, int type, Sha2 hash, SignatureSubpacket[] hashed, HashState before) {
        this.key = key;
        this.type = type;
        this.hash = hash;
        this.hashed = hashed;
        this.digest = before.finish(packet(new byte[2]).getSignatureTrailer());
    }

    /** What the key has to sign. */
    public byte[] digest() {
        return digest.clone();
    }

    /** The finished packet, from the signature as PKCS#11 returns it. */
    public byte[] signed(byte[] signature) {
        return Packets.encode(List.of(finished(signature)));
    }

    SignaturePacket finished(byte[] signature) {
        byte[] start = Arrays.copyOf(digest, 2);
        if (key.getAlgorithm() == PublicKeyAlgorithmTags.Ed25519) {
            return new SignaturePacket(
                    SignaturePacket.VERSION_4,
                    type,
                    key.getKeyID(),
                    key.getAlgorithm(),
                    hash.tag(),
                    hashed,
                    unhashed(),
                    start,
                    signature,
                    null);
        }
        int parts = key.getPublicKeyPacket().getKey() instanceof RSAPublicBCPGKey ? 1 : 2;
        int width = signature.length / parts;
        return packet(
                start,
                IntStream.range(0, parts)
                        .mapToObj(i -> new MPInteger(new BigInteger(1, signature, i * width, width)))
                        .toArray(MPInteger[]::new));
    }

    private SignatureSubpacket[] unhashed() {
        return new SignatureSubpacket[] {new IssuerKeyID(false, key.getKeyID())};
    }

    private SignaturePacket packet(byte[] digestStart, MPInteger... numbers) {
        return new SignaturePacket(
                SignaturePacket.VERSION_4,
                type,
                key.getKeyID(),
                key.getAlgorithm(),
                hash.tag(),
                hashed,
                unhashed(),
                digestStart,
                numbers);
    }
}
