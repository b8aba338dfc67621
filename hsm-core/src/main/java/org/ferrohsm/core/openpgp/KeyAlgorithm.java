// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import java.util.Map;
import org.bouncycastle.bcpg.ECPublicBCPGKey;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.bcpg.RSAPublicBCPGKey;

/** A key's algorithm as gpg shows it: its number in OpenPGP, its size, and a name such as rsa3072. */
public record KeyAlgorithm(int number, int bits, String name) {
    private record Curve(int bits, String name) {}

    private static final Curve UNKNOWN = new Curve(0, "unknown");
    private static final Map<String, Curve> CURVES = Map.of(
            "1.2.840.10045.3.1.7", new Curve(256, "nistp256"),
            "1.3.132.0.34", new Curve(384, "nistp384"),
            "1.3.132.0.35", new Curve(521, "nistp521"),
            "1.3.6.1.4.1.11591.15.1", new Curve(255, "ed25519"),
            "1.3.6.1.4.1.3029.1.5.1", new Curve(255, "cv25519"));

    public static KeyAlgorithm of(OpenPgpKey key) {
        PublicKeyPacket packet = key.packet();
        if (packet.getKey() instanceof RSAPublicBCPGKey rsa) {
            int bits = rsa.getModulus().bitLength();
            return new KeyAlgorithm(packet.getAlgorithm(), bits, "rsa" + bits);
        }
        Curve curve = packet.getKey() instanceof ECPublicBCPGKey point
                ? CURVES.getOrDefault(point.getCurveOID().getId(), UNKNOWN)
                : UNKNOWN;
        return new KeyAlgorithm(packet.getAlgorithm(), curve.bits, curve.name);
    }
}
