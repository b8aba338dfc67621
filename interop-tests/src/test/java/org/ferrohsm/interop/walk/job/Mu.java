// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.file.Files;
import java.util.Base64;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.digests.SHAKEDigest;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.ferrohsm.interop.walk.Node;

/** What anybody can compute with the public half of an ML-DSA key. Debian's OpenSSL is too old for it. */
record Mu(byte[] publicKeyInfo) {
    static Mu of(Node node, String label) {
        String pem = Node.unchecked(() -> Files.readString(node.file(label + ".pem"), US_ASCII));
        return new Mu(Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", "")));
    }

    byte[] keyHash() {
        return shake(SubjectPublicKeyInfo.getInstance(publicKeyInfo)
                .getPublicKeyData()
                .getOctets());
    }

    byte[] of(byte[] message, byte... context) {
        return shake(OpenPgp.join(keyHash(), new byte[] {0, (byte) context.length}, context, message));
    }

    boolean verifies(byte[] message, byte[] signature) {
        MLDSASigner verifier = new MLDSASigner();
        verifier.init(false, Node.unchecked(() -> PublicKeyFactory.createKey(publicKeyInfo)));
        verifier.update(message, 0, message.length);
        return verifier.verifySignature(signature);
    }

    private static byte[] shake(byte[] data) {
        SHAKEDigest shake = new SHAKEDigest(256);
        shake.update(data, 0, data.length);
        byte[] hash = new byte[64];
        shake.doFinal(hash, 0, hash.length);
        return hash;
    }
}
