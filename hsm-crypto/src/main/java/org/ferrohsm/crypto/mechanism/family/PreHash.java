// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.stream.Stream;
import org.ferrohsm.core.attribute.Der;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Digester;
import org.ferrohsm.crypto.mechanism.Hash;

/** The hashes before HashML-DSA and HashSLH-DSA (FIPS 204 section 5.4.1, FIPS 205 section 10.2.2) and their rows. */
enum PreHash {
    SHA224(4, Ckm.CKM_HASH_ML_DSA_SHA224, Ckm.CKM_HASH_SLH_DSA_SHA224),
    SHA256(1, Ckm.CKM_HASH_ML_DSA_SHA256, Ckm.CKM_HASH_SLH_DSA_SHA256),
    SHA384(2, Ckm.CKM_HASH_ML_DSA_SHA384, Ckm.CKM_HASH_SLH_DSA_SHA384),
    SHA512(3, Ckm.CKM_HASH_ML_DSA_SHA512, Ckm.CKM_HASH_SLH_DSA_SHA512),
    SHA512_224(5, PreHash.NO_ROW, PreHash.NO_ROW),
    SHA512_256(6, PreHash.NO_ROW, PreHash.NO_ROW),
    SHA3_224(7, Ckm.CKM_HASH_ML_DSA_SHA3_224, Ckm.CKM_HASH_SLH_DSA_SHA3_224),
    SHA3_256(8, Ckm.CKM_HASH_ML_DSA_SHA3_256, Ckm.CKM_HASH_SLH_DSA_SHA3_256),
    SHA3_384(9, Ckm.CKM_HASH_ML_DSA_SHA3_384, Ckm.CKM_HASH_SLH_DSA_SHA3_384),
    SHA3_512(10, Ckm.CKM_HASH_ML_DSA_SHA3_512, Ckm.CKM_HASH_SLH_DSA_SHA3_512),
    SHAKE128(11, Ckm.CKM_HASH_ML_DSA_SHAKE128, Ckm.CKM_HASH_SLH_DSA_SHAKE128),
    SHAKE256(12, Ckm.CKM_HASH_ML_DSA_SHAKE256, Ckm.CKM_HASH_SLH_DSA_SHAKE256);

    /** Stands where the specification has no mechanism that both hashes and signs. */
    static final long NO_ROW = -1;

    /** Bytes of a digest by SHAKE128; by SHAKE256 it has twice as many. */
    private static final int SHAKE128_LENGTH = 32;

    /** Last arc of its object identifier beneath the hash functions of NIST. */
    private final int arc;

    private final long mlDsaRow;
    private final long slhDsaRow;

    PreHash(int arc, long mlDsaRow, long slhDsaRow) {
        this.arc = arc;
        this.mlDsaRow = mlDsaRow;
        this.slhDsaRow = slhDsaRow;
    }

    /** The hash whose digest mechanism this is, or MECHANISM_PARAM_INVALID. */
    static PreHash ofMechanism(long mechanism) {
        return Stream.of(values())
                .filter(one -> one.digestMechanism() == mechanism)
                .findFirst()
                .orElseThrow(() -> Fault.MECHANISM_PARAM_INVALID.because("unsupported hash for pre-hash signatures"));
    }

    private long digestMechanism() {
        return switch (this) {
            case SHAKE128 -> Ckm.CKM_FERROHSM_SHAKE128;
            case SHAKE256 -> Ckm.CKM_FERROHSM_SHAKE256;
            default -> Hash.valueOf(name()).mechanism();
        };
    }

    /** CKM_HASH_ML_DSA_... */
    long mlDsaRow() {
        return mlDsaRow;
    }

    /** CKM_HASH_SLH_DSA_... */
    long slhDsaRow() {
        return slhDsaRow;
    }

    /** The DER of its object identifier. */
    byte[] oid() {
        return new byte[] {Der.OBJECT_IDENTIFIER, 9, 0x60, (byte) 0x86, 0x48, 1, 0x65, 3, 4, 2, (byte) arc};
    }

    Digester digester(Engines engines) {
        if (this == SHAKE128) {
            return new ShakeDigester(128, SHAKE128_LENGTH);
        }
        if (this == SHAKE256) {
            return new ShakeDigester(256, 2 * SHAKE128_LENGTH);
        }
        return new EngineDigester(engines, Hash.valueOf(name()));
    }

    /** Length of the digest in bytes. */
    int length() {
        return this == SHAKE128
                ? SHAKE128_LENGTH
                : this == SHAKE256 ? 2 * SHAKE128_LENGTH : Hash.valueOf(name()).length();
    }
}
