// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.family.Families;

/**
 * What a search leaves out. Mechanisms that do the same with a key, take the same parameters and give the same by their rows are of one
 * kind, of which one is enough: another digest, another block cipher, another curve.
 */
final class Kinds {
    private static final MechanismTable TABLE = Families.table(new Engines());

    private Kinds() {}

    /** The mechanisms that a token serves of whose kind none has been called. */
    static List<String> missing(ProfileRules rules, Collection<Long> called) {
        Set<Object> seen = new HashSet<>();
        called.forEach(type -> seen.addAll(of(TABLE.require(type))));
        List<String> missing = new ArrayList<>();
        for (long type : TABLE.types()) {
            Mechanism mechanism = TABLE.require(type);
            if (rules.serves(mechanism) && !seen.containsAll(of(mechanism))) {
                missing.add(mechanism.name());
            }
        }
        return missing;
    }

    /** One for each thing that it does with the value of a key. */
    private static List<Object> of(Mechanism mechanism) {
        List<Object> kinds = new ArrayList<>();
        add(kinds, "derives", mechanism.deriver() != null || mechanism.setDeriver() != null, mechanism);
        add(kinds, "encapsulates", mechanism.encapsulator() != null, mechanism);
        add(kinds, "wraps", mechanism.wrapper() != null, mechanism);
        add(kinds, "encrypts", mechanism.encryptor() != null, mechanism);
        add(kinds, "signs", mechanism.signer() != null, mechanism);
        return kinds;
    }

    private static void add(List<Object> kinds, String what, boolean does, Mechanism mechanism) {
        if (!does) {
            return;
        }
        // Of agreements, ciphers and signatures the row says all that matters.
        boolean alike = mechanism.gives() == Gives.AGREEMENT
                || List.of("encrypts", "signs").contains(what);
        kinds.add(List.of(what, alike ? "" : mechanism.parameters(), mechanism.gives()));
    }
}
