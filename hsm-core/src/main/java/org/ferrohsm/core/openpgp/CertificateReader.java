// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import static org.bouncycastle.util.Arrays.concatenate;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bouncycastle.bcpg.ContainedPacket;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.bcpg.PublicSubkeyPacket;
import org.bouncycastle.bcpg.SignaturePacket;
import org.bouncycastle.bcpg.UserAttributePacket;
import org.bouncycastle.bcpg.UserIDPacket;
import org.bouncycastle.openpgp.PGPSignature;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Sorts the packets of one certificate into its components, and verifies what its primary key has signed. */
final class CertificateReader {
    private static final Set<Integer> ON_PRIMARY_KEY = Set.of(PGPSignature.DIRECT_KEY, PGPSignature.KEY_REVOCATION);
    private static final Set<Integer> ON_SUBKEY = Set.of(PGPSignature.SUBKEY_BINDING, PGPSignature.SUBKEY_REVOCATION);
    private static final Set<Integer> ON_USER_ID = Set.of(
            PGPSignature.DEFAULT_CERTIFICATION,
            PGPSignature.NO_CERTIFICATION,
            PGPSignature.CASUAL_CERTIFICATION,
            PGPSignature.POSITIVE_CERTIFICATION,
            PGPSignature.CERTIFICATION_REVOCATION);

    private CertificateReader() {}

    /** The primary key comes first. What other keys have signed is left out, except on user IDs. */
    static List<Component> components(List<ContainedPacket> packets) {
        if (packets.isEmpty() || !(packets.get(0) instanceof PublicKeyPacket first) || !isPrimaryKey(first)) {
            throw invalid(
                    !packets.isEmpty() && packets.get(0) instanceof SignaturePacket
                            ? "is only a signature. If that revokes a key, import it with `ferrohsm cert import`"
                            : "does not begin with a public key: export it with `gpg --export`");
        }
        if (first.getVersion() != PublicKeyPacket.VERSION_4) {
            throw invalid("has version " + first.getVersion() + ", and only version 4 is supported");
        }
        OpenPgpKey primary = new OpenPgpKey(first);
        List<Component> components = new ArrayList<>();
        for (int at = 0; at < packets.size(); ) {
            ContainedPacket head = packets.get(at);
            if (at++ > 0 && isPrimaryKey(head)) {
                throw invalid("is followed by another: export only one key");
            }
            List<SignaturePacket> signatures = new ArrayList<>();
            while (at < packets.size() && packets.get(at) instanceof SignaturePacket signature) {
                signatures.add(signature);
                at++;
            }
            // gpg takes an expiry from a photo too, so a renewal has to sign it again.
            if (!(head instanceof UserAttributePacket) || signatures.stream().anyMatch(primary::isIssuerOf)) {
                components.add(component(primary, head, signatures));
            }
        }
        return components;
    }

    static boolean isPrimaryKey(ContainedPacket packet) {
        return packet instanceof PublicKeyPacket && !(packet instanceof PublicSubkeyPacket);
    }

    private static Component component(OpenPgpKey primary, ContainedPacket head, List<SignaturePacket> signatures) {
        if (!(head instanceof PublicKeyPacket || head instanceof UserIDPacket || head instanceof UserAttributePacket)) {
            throw invalid("has a secret key: import that with `ferrohsm key import`");
        }
        Set<Integer> types =
                isPrimaryKey(head) ? ON_PRIMARY_KEY : head instanceof PublicKeyPacket ? ON_SUBKEY : ON_USER_ID;
        List<SelfSignature> own = new ArrayList<>();
        List<SignaturePacket> foreign = new ArrayList<>();
        for (SignaturePacket signature : signatures) {
            boolean fits = types.contains(signature.getSignatureType());
            if (primary.isIssuerOf(signature)) {
                if (!fits) {
                    throw invalid("has a signature in the wrong place: import it into gpg, and export it again");
                }
                own.add(new SelfSignature(signature));
            } else if (fits && head instanceof UserIDPacket) {
                foreign.add(signature);
            } else if (fits && head instanceof PublicKeyPacket && new SelfSignature(signature).isRevocation()) {
                throw invalid("has been revoked by another key, which cannot be checked here");
            }
        }
        if (own.isEmpty() && !isPrimaryKey(head)) {
            throw invalid("has a user ID or a subkey that its key has not signed: export it with"
                    + " `gpg --export --export-options export-clean`");
        }
        return new Component(head, own, foreign);
    }

    static void verify(OpenPgpKey primary, Component component) {
        byte[] signed = signed(primary, component);
        for (SelfSignature signature : component.own()) {
            if (!primary.verifies(signature.packet(), signed)
                    || signature
                            .backSignature()
                            .filter(back -> !component.key().verifies(back.packet(), signed))
                            .isPresent()) {
                throw invalid("has a self-signature that does not verify");
            }
        }
    }

    /** What a signature on a component covers. */
    static byte[] signed(OpenPgpKey primary, Component component) {
        byte[] key = OpenPgpKey.hashed(primary.packet());
        return isPrimaryKey(component.packet()) ? key : concatenate(key, OpenPgpKey.hashed(component.packet()));
    }

    static HsmException invalid(String why) {
        return Fault.DATA_INVALID.because("the OpenPGP certificate " + why);
    }
}
