// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;

/** A type of key with one of its uses, both from the product's table. */
record KeyKind(KeyType type, KeyUsage usage) {
    /** Draws the use and the family first, so that a family with many sizes is no likelier than another. */
    static KeyKind draw(Dice dice) {
        List<KeyUsage> usages = new ArrayList<>(List.of(KeyUsage.values()));
        usages.addAll(List.of(KeyUsage.SIGN, KeyUsage.SIGN, KeyUsage.DECRYPT));
        return draw(dice, dice.pick("usage", usages));
    }

    static KeyKind draw(Dice dice, KeyUsage usage) {
        return draw(dice, usage, type -> true);
    }

    static KeyKind drawPair(Dice dice, KeyUsage usage) {
        return draw(dice, usage, type -> !type.isSecret());
    }

    private static KeyKind draw(Dice dice, KeyUsage usage, Predicate<KeyType> isWanted) {
        List<KeyType> types = Stream.of(KeyType.values())
                .filter(isWanted)
                .filter(type -> type.uses().contains(usage))
                .toList();
        String family = dice.pick(
                "family", types.stream().map(KeyType::family).distinct().toList());
        return new KeyKind(
                dice.pick(
                        "type",
                        types.stream()
                                .filter(type -> type.family().equals(family))
                                .toList()),
                usage);
    }

    KeySpec spec() {
        return new KeySpec(type, type == KeyType.RSA ? 2048 : type.isSecret() ? 256 : 0);
    }

    /** The change that generates such a key, with these attributes besides. */
    NamedChange generate(String name, Template more) {
        return spec().generate(name, Set.of(usage), more.toBuilder().put(Cka.CKA_SENSITIVE, true), more.toBuilder());
    }

    /** The options of {@code key generate}. */
    @Override
    public String toString() {
        return "--type " + spec() + " --usage " + usage;
    }
}
