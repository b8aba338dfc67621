// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.List;
import java.util.function.Supplier;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;

/**
 * A family that needs a recent Bouncy Castle. A Java application may have an older one on its class path: then this family
 * is not there, rather than none at all.
 */
record OptionalFamily(List<Mechanism> mechanisms, List<KeyCodec> codecs, String absence) implements MechanismFamily {
    private static final String TOO_OLD = "the Bouncy Castle on the class path is too old for some mechanisms;"
            + " put version 1.87 or later before it";

    static MechanismFamily of(Supplier<MechanismFamily> family) {
        try {
            MechanismFamily made = family.get();
            return new OptionalFamily(made.mechanisms(), made.codecs(), "");
        } catch (LinkageError | SecurityException e) {
            // A SecurityException: two signed jars have classes of one package.
            return new OptionalFamily(List.of(), List.of(), TOO_OLD);
        }
    }
}
