// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.crypto.engine.EncodedPair;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.SlhDsaEngine.Parameters;
import org.ferrohsm.crypto.object.HsmObject;

/** Keys of CKK_SLH_DSA: the parameter sets of FIPS 205 section 11. */
final class SlhDsaKeys {
    private static final byte[] SIGNATURE_ALGORITHMS = {0x60, (byte) 0x86, 0x48, 1, 0x65, 3, 4, 3};

    private static final List<Row> ROWS = List.of(
            new Row(Ckp.CKP_SLH_DSA_SHA2_128S, 20, Parameters.SHA2_128S),
            new Row(Ckp.CKP_SLH_DSA_SHAKE_128S, 26, Parameters.SHAKE_128S),
            new Row(Ckp.CKP_SLH_DSA_SHA2_128F, 21, Parameters.SHA2_128F),
            new Row(Ckp.CKP_SLH_DSA_SHAKE_128F, 27, Parameters.SHAKE_128F),
            new Row(Ckp.CKP_SLH_DSA_SHA2_192S, 22, Parameters.SHA2_192S),
            new Row(Ckp.CKP_SLH_DSA_SHAKE_192S, 28, Parameters.SHAKE_192S),
            new Row(Ckp.CKP_SLH_DSA_SHA2_192F, 23, Parameters.SHA2_192F),
            new Row(Ckp.CKP_SLH_DSA_SHAKE_192F, 29, Parameters.SHAKE_192F),
            new Row(Ckp.CKP_SLH_DSA_SHA2_256S, 24, Parameters.SHA2_256S),
            new Row(Ckp.CKP_SLH_DSA_SHAKE_256S, 30, Parameters.SHAKE_256S),
            new Row(Ckp.CKP_SLH_DSA_SHA2_256F, 25, Parameters.SHA2_256F),
            new Row(Ckp.CKP_SLH_DSA_SHAKE_256F, 31, Parameters.SHAKE_256F));

    private record Row(long number, int oid, Parameters set) {}

    private final Engines engines;
    private final PqcKeyCodec codec;

    SlhDsaKeys(Engines engines) {
        this.engines = engines;
        this.codec =
                new PqcKeyCodec(Ckk.CKK_SLH_DSA, ROWS.stream().map(this::set).toList());
    }

    PqcKeyCodec codec() {
        return codec;
    }

    /** A public key may be any bytes. */
    private PqcParameterSet set(Row row) {
        int n = row.set.n;
        return new PqcParameterSet(
                row.number,
                SIGNATURE_ALGORITHMS,
                row.oid,
                2 * n,
                4 * n,
                0,
                seed -> engines.slhDsa().generate(row.set, seed),
                value -> publicOf(row.set, value),
                value -> {});
    }

    /** A private key is its seeds and their root. Only generating it again shows that they belong together. */
    private byte[] publicOf(Parameters set, byte[] value) {
        byte[] seeds = Arrays.copyOf(value, 3 * set.n);
        EncodedPair made = engines.slhDsa().generate(set, seeds);
        Arrays.fill(seeds, (byte) 0);
        Arrays.fill(made.privateKey(), (byte) 0);
        if (!Arrays.equals(made.publicKey(), Arrays.copyOfRange(value, 2 * set.n, value.length))) {
            throw new IllegalArgumentException("the root does not follow from the seeds");
        }
        return made.publicKey();
    }

    /** The engine's parameters of a set. */
    static Parameters parameters(PqcParameterSet set) {
        return ROWS.stream()
                .filter(row -> row.number == set.number())
                .findFirst()
                .orElseThrow()
                .set;
    }

    /** KEY_TYPE_INCONSISTENT unless {@code key} is an SLH-DSA key of this class. */
    Parameters parameters(HsmObject key, long objectClass) {
        Checks.key(key, objectClass, Ckk.CKK_SLH_DSA);
        return parameters(codec.of(key));
    }
}
