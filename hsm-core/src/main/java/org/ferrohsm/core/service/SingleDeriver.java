// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.crypto.mechanism.KeyDeriver;
import org.ferrohsm.crypto.mechanism.KeySetDeriver;
import org.ferrohsm.crypto.object.HsmObject;

/** An adapter from a derivation of one key to a derivation of a set. */
record SingleDeriver(KeyDeriver deriver) implements KeySetDeriver {
    @Override
    public List<Wish> wishes(HsmObject base, Template template, long keyType, MechanismParameters parameters) {
        return List.of(new Wish(deriver.template(base, template), keyType));
    }

    @Override
    public DerivedKeys derive(HsmObject base, List<Wish> wishes, MechanismParameters parameters) {
        Wish wish = wishes.get(0);
        return new DerivedKeys(List.of(deriver.derive(base, wish.template(), wish.keyType(), parameters)), List.of());
    }

    @Override
    public boolean returnsHandle() {
        return true;
    }
}
