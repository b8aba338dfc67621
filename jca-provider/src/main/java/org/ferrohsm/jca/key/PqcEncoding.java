// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.key;

import java.security.spec.InvalidKeySpecException;
import java.util.Arrays;
import org.ferrohsm.core.attribute.Der;

/**
 * A key of ML-DSA, SLH-DSA or ML-KEM out of its SubjectPublicKeyInfo or PrivateKeyInfo (RFC 9881, RFC 9909, RFC 9935).
 *
 * @param set whose key it is
 * @param value the public or the expanded private key; empty if there is none
 * @param seed what the private key is made of; empty if there is none
 */
record PqcEncoding(ParameterSet set, byte[] value, byte[] seed) {
    private static final int SEED = 0x80;
    private static final byte[] NOTHING = new byte[0];

    /**
     * A public key. The algorithm may have parameters NULL: JDK 17 writes them for algorithms that it does not know, and so
     * for the keys of certificates.
     */
    static PqcEncoding ofInfo(byte[] info) throws InvalidKeySpecException {
        Der.Reader<InvalidKeySpecException> reader = content(info);
        ParameterSet set = set(reader);
        byte[] bits = reader.next(Der.BIT_STRING);
        reader.end();
        if (bits.length != 1 + set.publicLength() || bits[0] != 0) {
            throw new InvalidKeySpecException("not a valid public key for " + set.jcaName());
        }
        return new PqcEncoding(set, Arrays.copyOfRange(bits, 1, bits.length), NOTHING);
    }

    /** A private key in any of its forms: seed, expanded key or both. The token looks whether it is one. */
    static PqcEncoding ofPrivateInfo(byte[] info) throws InvalidKeySpecException {
        Der.Reader<InvalidKeySpecException> reader = content(info);
        reader.next(Der.INTEGER);
        ParameterSet set = set(reader);
        byte[] key = reader.next(Der.OCTET_STRING);
        if (set.kind() == KeyKind.SLH_DSA) {
            return new PqcEncoding(set, key, NOTHING);
        }
        Der.Reader<InvalidKeySpecException> forms = Der.lenientReader(key, PqcEncoding::invalid);
        PqcEncoding read;
        switch (forms.tag()) {
            case SEED -> read = new PqcEncoding(set, NOTHING, forms.next(SEED));
            case Der.OCTET_STRING -> read = new PqcEncoding(set, forms.next(Der.OCTET_STRING), NOTHING);
            default -> {
                Der.Reader<InvalidKeySpecException> both = forms.sequence();
                byte[] seed = both.next(Der.OCTET_STRING);
                read = new PqcEncoding(set, both.next(Der.OCTET_STRING), seed);
                both.end();
            }
        }
        forms.end();
        Arrays.fill(key, (byte) 0);
        return read;
    }

    /** SubjectPublicKeyInfo of this public key. */
    byte[] info() {
        byte[] oid = Der.element(Der.OBJECT_IDENTIFIER, set.arcs());
        return Der.element(Der.SEQUENCE, Der.element(Der.SEQUENCE, oid), Der.bitString(value));
    }

    /** Forgets what is secret. */
    void wipe() {
        Arrays.fill(value, (byte) 0);
        Arrays.fill(seed, (byte) 0);
    }

    private static Der.Reader<InvalidKeySpecException> content(byte[] info) throws InvalidKeySpecException {
        Der.Reader<InvalidKeySpecException> outer = Der.lenientReader(info, PqcEncoding::invalid);
        Der.Reader<InvalidKeySpecException> content = outer.sequence();
        outer.end();
        return content;
    }

    private static InvalidKeySpecException invalid(String why) {
        return new InvalidKeySpecException("invalid key encoding: " + why);
    }

    private static ParameterSet set(Der.Reader<InvalidKeySpecException> reader) throws InvalidKeySpecException {
        Der.Reader<InvalidKeySpecException> algorithm = reader.sequence();
        byte[] oid = algorithm.next(Der.OBJECT_IDENTIFIER);
        if (algorithm.tag() == Der.NULL) {
            algorithm.next(Der.NULL);
        }
        algorithm.end();
        return ParameterSet.ofArcs(oid)
                .orElseThrow(() -> new InvalidKeySpecException("the key belongs to a different algorithm"));
    }
}
