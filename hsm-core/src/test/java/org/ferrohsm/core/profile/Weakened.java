// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

/** Profiles with a rule too few, for tests of what the rule is good for. */
public final class Weakened {
    private Weakened() {}

    /** The rules of a profile but for some. */
    public static ProfileRules without(Profile profile, Rule... rules) {
        ProfileRules weakened = ProfileRules.of(profile);
        for (Rule rule : rules) {
            weakened = weakened.without(rule);
        }
        return weakened;
    }
}
