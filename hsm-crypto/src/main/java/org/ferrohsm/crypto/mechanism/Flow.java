// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism;

import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.crypto.mechanism.KeySetDeriver.Wish;

/**
 * How the output of a derivation or an encapsulation depends on the keys that go in. Every such row of the mechanism table
 * says it, and the rules about derived keys ask for it.
 */
public enum Flow {
    /** The output tells nothing of the keys: a pseudorandom function, a digest, an agreement, an encapsulation. */
    ONE_WAY,
    /** The keys' values, one after the other or beside data. */
    JOINS,
    /**
     * Parts of a key, or a key mixed with data that somebody may know: whoever has the output computes or guesses the key.
     */
    CUTS;

    /** The flow of a row that has more than one: the parameters decide, or the length of the key that is asked for. */
    @FunctionalInterface
    public interface OfCall {
        Flow of(Wish wish, MechanismParameters parameters);
    }
}
