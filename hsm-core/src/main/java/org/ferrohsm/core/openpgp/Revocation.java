// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.bcpg.ContainedPacket;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.bcpg.SignaturePacket;
import org.bouncycastle.bcpg.UserIDPacket;
import org.bouncycastle.openpgp.PGPSignature;
import org.ferrohsm.core.fault.Fault;

/** A revocation certificate, as gpg and Sequoia write it beside a new key: a signature, with or without the primary key before it. */
public final class Revocation {
    private final List<ContainedPacket> packets;

    private Revocation(List<ContainedPacket> packets) {
        this.packets = packets;
    }

    /** Empty if the file is to be read as a whole certificate. {@code name} is the file's, for messages. */
    public static Optional<Revocation> read(byte[] file, String name) {
        List<ContainedPacket> packets = Packets.parsePublic(file, name);
        boolean revokes = packets.stream()
                .anyMatch(packet -> packet instanceof SignaturePacket signature
                        && signature.getSignatureType() == PGPSignature.KEY_REVOCATION);
        if (!revokes && !packets.isEmpty() && packets.get(0) instanceof SignaturePacket) {
            throw Fault.DATA_INVALID.because(name + " is only a signature, and does not revoke a primary key:"
                    + " export the whole certificate with `gpg --export`");
        }
        return revokes && packets.stream().noneMatch(UserIDPacket.class::isInstance)
                ? Optional.of(new Revocation(packets))
                : Optional.empty();
    }

    /** Whether it names that certificate's primary key. */
    public boolean isFor(OpenPgpCertificate certificate) {
        return packets.get(0) instanceof PublicKeyPacket key
                ? new OpenPgpKey(key).equals(certificate.key())
                : packets.get(0) instanceof SignaturePacket signature
                        && certificate.key().isIssuerOf(signature);
    }

    /** The certificate with the revocation, which is verified. */
    public OpenPgpCertificate appliedTo(OpenPgpCertificate certificate) {
        List<Component> added = CertificateReader.components(
                packets.get(0) instanceof PublicKeyPacket
                        ? packets
                        : Stream.concat(Stream.of(certificate.key().packet()), packets.stream())
                                .toList());
        added.forEach(each -> CertificateReader.verify(certificate.key(), each));
        return certificate.with(added);
    }
}
