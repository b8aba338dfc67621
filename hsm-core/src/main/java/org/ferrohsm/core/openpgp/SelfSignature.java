// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.SignaturePacket;
import org.bouncycastle.bcpg.SignatureSubpacket;
import org.bouncycastle.bcpg.SignatureSubpacketTags;
import org.bouncycastle.bcpg.sig.KeyFlags;
import org.bouncycastle.openpgp.PGPSignature;

/** A signature by which a primary key says something of itself, of a user ID or of a subkey. */
record SelfSignature(SignaturePacket packet) {
    Instant time() {
        return Instant.ofEpochMilli(packet.getCreationTime());
    }

    int type() {
        return packet.getSignatureType();
    }

    boolean isRevocation() {
        return type() == PGPSignature.KEY_REVOCATION
                || type() == PGPSignature.SUBKEY_REVOCATION
                || type() == PGPSignature.CERTIFICATION_REVOCATION;
    }

    /** Whether it has a hash that Sequoia, and so apt and rpm, refuse. */
    boolean hasWeakHash() {
        return Set.of(HashAlgorithmTags.MD5, HashAlgorithmTags.SHA1, HashAlgorithmTags.RIPEMD160)
                .contains(packet.getHashAlgorithm());
    }

    /** The same for it or its back signature. */
    boolean isWeak() {
        return hasWeakHash()
                || backSignature().filter(SelfSignature::hasWeakHash).isPresent();
    }

    /** Without flags, a key can do whatever its algorithm can. */
    boolean allowsSigning() {
        return hashed(SignatureSubpacketTags.KEY_FLAGS)
                .map(flags -> flags.length > 0 && (flags[0] & KeyFlags.SIGN_DATA) != 0)
                .orElse(true);
    }

    Optional<Instant> expiryOf(OpenPgpKey key) {
        return hashed(SignatureSubpacketTags.KEY_EXPIRE_TIME)
                .filter(seconds -> seconds.length == Integer.BYTES)
                .map(seconds -> Integer.toUnsignedLong(ByteBuffer.wrap(seconds).getInt()))
                .filter(seconds -> seconds != 0)
                .map(key.created()::plusSeconds);
    }

    /** The signature by which a subkey agrees to its binding (RFC 9580 section 5.2.1.9). */
    Optional<SelfSignature> backSignature() {
        if (type() != PGPSignature.SUBKEY_BINDING) {
            return Optional.empty();
        }
        return Stream.concat(Stream.of(packet.getHashedSubPackets()), Stream.of(packet.getUnhashedSubPackets()))
                .filter(each -> each.getType() == SignatureSubpacketTags.EMBEDDED_SIGNATURE)
                .findFirst()
                .map(each -> new SelfSignature(Packets.signature(each.getData())))
                .filter(back -> back.type() == PGPSignature.PRIMARYKEY_BINDING);
    }

    /** What it says, such as flags and preferences, without what belongs to this one signature. */
    List<SignatureSubpacket> statements() {
        Set<Integer> own = Set.of(
                SignatureSubpacketTags.CREATION_TIME,
                SignatureSubpacketTags.EXPIRE_TIME,
                SignatureSubpacketTags.ISSUER_KEY_ID,
                SignatureSubpacketTags.ISSUER_FINGERPRINT,
                SignatureSubpacketTags.EMBEDDED_SIGNATURE);
        return Stream.of(packet.getHashedSubPackets())
                .filter(each -> !own.contains(each.getType()))
                .toList();
    }

    Optional<byte[]> hashed(int tag) {
        return Stream.of(packet.getHashedSubPackets())
                .filter(each -> each.getType() == tag)
                .reduce((first, last) -> last)
                .map(SignatureSubpacket::getData);
    }
}
