// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Objects;
import org.ferrohsm.core.profile.Profile;
import org.jspecify.annotations.Nullable;

/**
 * The settings that C_InitToken fixes for all of a token's objects, until it is called again.
 *
 * @param profile the security profile
 * @param number how often the token was initialised before
 */
public record Initialisation(Profile profile, long number) {
    /** The default for tokens that predate profiles and were initialised once. It is never stored. */
    static final Initialisation FIRST = new Initialisation(Profile.DEFAULT, 0);

    Initialisation next(Profile wanted) {
        return new Initialisation(wanted, number + 1);
    }

    /** A record's own methods are generated at run time, which would add 30 ms to the first search. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Initialisation that && profile == that.profile && number == that.number;
    }

    @Override
    public int hashCode() {
        return Objects.hash(profile, number);
    }
}
