// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import java.security.MessageDigest;
import java.util.HexFormat;
import net.jsign.DigestAlgorithm;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.ferrohsm.core.openpgp.Sha2;

/** Our hashes, as jsign and Bouncy Castle name them. */
final class Hashes {
    private Hashes() {}

    static DigestAlgorithm algorithm(Sha2 hash) {
        return DigestAlgorithm.valueOf(hash.name());
    }

    static MessageDigest digest(Sha2 hash) {
        return algorithm(hash).getMessageDigest();
    }

    static String hex(Sha2 hash, byte[] data) {
        return HexFormat.of().formatHex(digest(hash).digest(data));
    }

    static ASN1ObjectIdentifier oid(Sha2 hash) {
        return algorithm(hash).oid;
    }

    /** The identifier with explicit empty parameters, as Microsoft's and Java's signers write it. */
    static AlgorithmIdentifier identifier(Sha2 hash) {
        return new AlgorithmIdentifier(oid(hash), DERNull.INSTANCE);
    }
}
