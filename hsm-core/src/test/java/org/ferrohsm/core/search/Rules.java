// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.List;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.profile.Rule;
import org.ferrohsm.core.profile.Weakened;

/**
 * The rules of a token, some of them switched off.
 *
 * @param byNames whether a policy forbids functions by their names alone, and not what they give
 */
record Rules(Profile profile, List<Rule> off, boolean byNames) {
    /** They say what holds of a value; the others each forbid one known sequence. */
    private static final List<Rule> INVARIANTS = List.of(
            Rule.ONE_PURPOSE,
            Rule.COMES_BACK_ALIKE,
            Rule.ONE_WAY_IN,
            Rule.STAYS_PRIVATE,
            Rule.ONE_WAY_ALONE,
            Rule.SOURCES_BIND,
            Rule.IV_ONCE);

    static Rules today(Profile profile) {
        return new Rules(profile, List.of(), false);
    }

    static Rules without(Profile profile, Rule... rules) {
        return new Rules(profile, List.of(rules), false);
    }

    /** Rules that forbid single sequences alone. */
    static Rules bySequence(Profile profile) {
        return new Rules(profile, INVARIANTS, true);
    }

    ProfileRules of(Profile ignored) {
        return Weakened.without(profile, off.toArray(new Rule[0]));
    }

    boolean has(Rule rule) {
        return rule.profiles().contains(profile) && !off.contains(rule);
    }

    @Override
    public String toString() {
        return off.isEmpty() ? profile.toString() : profile + " without " + off;
    }
}
