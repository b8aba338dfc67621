// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.Arrays;
import org.ferrohsm.core.attribute.Der;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.mechanism.NewKey;

/**
 * Compares the public key that comes with a private key to the one that follows from it. Any number of the right size is a
 * private key of a curve, so only this shows that one is damaged.
 */
public final class OwnPublicKey {
    private OwnPublicKey() {}

    /** Wipes the private key and fails with {@code otherwise} unless the SubjectPublicKeyInfo {@code given} is its own. */
    public static void require(NewKey key, byte[] given, Fault otherwise) {
        if (!matches(key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO), given)) {
            key.secrets().close();
            throw otherwise.because("the private key does not match the public key that comes with it");
        }
    }

    /**
     * Whether two SubjectPublicKeyInfos have the same key. {@code own} is as the token writes it. The other may have a compressed
     * point, or name the algorithm differently, as for RSA-PSS.
     */
    public static boolean matches(byte[] own, byte[] given) {
        try {
            Der.Reader<HsmException> ours = fields(own);
            Der.Reader<HsmException> theirs = fields(given);
            byte[] algorithm = Der.element(Der.SEQUENCE, ours.next(Der.SEQUENCE));
            theirs.next(Der.SEQUENCE);
            byte[] key = key(ours);
            byte[] other = key(theirs);
            return Arrays.equals(key, other) || Arrays.equals(key, uncompressed(algorithm, other));
        } catch (HsmException | IllegalArgumentException | IndexOutOfBoundsException notThisKey) {
            return false;
        }
    }

    /** Fails unless the algorithm is a curve with this point. */
    private static byte[] uncompressed(byte[] algorithm, byte[] point) {
        return Curves.ofAlgorithm(algorithm)
                .domain()
                .getCurve()
                .decodePoint(point)
                .getEncoded(false);
    }

    private static Der.Reader<HsmException> fields(byte[] info) {
        return Der.lenientReader(info, Fault.PUBLIC_KEY_INVALID::because).sequence();
    }

    private static byte[] key(Der.Reader<HsmException> fields) {
        byte[] bits = fields.next(Der.BIT_STRING);
        return Arrays.copyOfRange(bits, 1, bits.length);
    }
}
