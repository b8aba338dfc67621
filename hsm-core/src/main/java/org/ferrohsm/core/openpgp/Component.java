// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bouncycastle.bcpg.ContainedPacket;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.bcpg.SignaturePacket;
import org.bouncycastle.bcpg.UserIDPacket;

/**
 * The primary key, a user ID, a photo or a subkey of a certificate, with its signatures.
 *
 * @param own those of the primary key
 * @param foreign certifications by other keys, which cannot be verified here
 */
record Component(ContainedPacket packet, List<SelfSignature> own, List<SignaturePacket> foreign) {
    static Component of(ContainedPacket packet) {
        return new Component(packet, List.of(), List.of());
    }

    /** Equal for the same component of two certificates. */
    String identity() {
        return HexFormat.of().formatHex(OpenPgpKey.hashed(packet));
    }

    /** Equal for two signatures that say the same, even if somebody has changed what they do not cover. */
    static String identity(SignaturePacket signature) {
        return HexFormat.of().formatHex(signature.getSignatureTrailer())
                + HexFormat.of().formatHex(signature.getFingerPrint());
    }

    boolean isKey() {
        return packet instanceof PublicKeyPacket;
    }

    boolean isUserId() {
        return packet instanceof UserIDPacket;
    }

    String userId() {
        return new String(((UserIDPacket) packet).getRawID(), UTF_8);
    }

    OpenPgpKey key() {
        return new OpenPgpKey((PublicKeyPacket) packet);
    }

    /** The newest signature that is no revocation. */
    Optional<SelfSignature> binding() {
        return own.stream()
                .filter(each -> !each.isRevocation())
                .reduce((one, other) -> other.time().isBefore(one.time()) ? one : other);
    }

    /** A newer binding brings a user ID back. For gpg, nothing brings a key back. */
    boolean isRevoked() {
        return own.stream()
                .filter(SelfSignature::isRevocation)
                .anyMatch(revocation -> isKey()
                        || binding()
                                .filter(newest -> newest.time().isAfter(revocation.time()))
                                .isEmpty());
    }

    /** With the signatures of {@code other} that it lacks, after its own. */
    Component merged(Component other) {
        return new Component(
                packet, union(own, other.own, SelfSignature::packet), union(foreign, other.foreign, each -> each));
    }

    private static <T> List<T> union(List<T> first, List<T> second, Function<T, SignaturePacket> packet) {
        Set<String> seen = new HashSet<>();
        return Stream.concat(first.stream(), second.stream())
                .filter(each -> seen.add(identity(packet.apply(each))))
                .toList();
    }

    /** rpm wants a binding right after its subkey. */
    Stream<ContainedPacket> packets() {
        Stream<SignaturePacket> signatures = own.stream()
                .sorted(Comparator.comparing(SelfSignature::isRevocation))
                .map(SelfSignature::packet);
        return Stream.concat(Stream.of(packet), Stream.concat(signatures, foreign.stream()));
    }
}
