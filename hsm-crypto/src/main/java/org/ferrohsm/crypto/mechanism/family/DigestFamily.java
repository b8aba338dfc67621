// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;

/** CKM_SHA_1 and its kin (PKCS#11 3.2 section 6.20). */
final class DigestFamily implements MechanismFamily {
    private final Engines engines;

    DigestFamily(Engines engines) {
        this.engines = engines;
    }

    @Override
    public List<Mechanism> mechanisms() {
        return Stream.concat(
                        DigestAlgorithm.all().stream().map(this::row),
                        Stream.of(shake(Ckm.CKM_FERROHSM_SHAKE128, 128), shake(Ckm.CKM_FERROHSM_SHAKE256, 256)))
                .toList();
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of();
    }

    /** With outputs of the lengths of RFC 8702 section 3.1. */
    private static Mechanism shake(long type, int strength) {
        return Mechanism.row(type, Mechanism.ANY_KEY_TYPE)
                .digests(parameters -> new ShakeDigester(strength, strength / 4))
                .build();
    }

    private Mechanism row(DigestAlgorithm digest) {
        return Mechanism.row(digest.digest(), Mechanism.ANY_KEY_TYPE)
                .legacy(digest.legacy())
                .digests(parameters -> new EngineDigester(engines, digest.digestName(), digest.length()))
                .build();
    }
}
