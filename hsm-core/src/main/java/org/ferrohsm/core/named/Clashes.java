// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Describes the conflicts under a name for the operator, such as two keys with the same label. PKCS#11 programs and
 * earlier releases can leave them.
 */
public final class Clashes {
    private Clashes() {}

    public static List<String> of(NamedKey key, PartLookup parts) {
        List<String> clashes = new ArrayList<>();
        String name = KeyWording.quoted(key.name());
        ShellCommand repair = repair(key);
        List<Version> plain = key.versions().stream()
                .filter(version -> version.label().equals(key.name()))
                .toList();
        String remedy =
                plain.stream().filter(version -> !version.isModifiable()).count() > 1
                        ? "they cannot be relabelled, because their CKA_MODIFIABLE is false"
                        : repair + " gives each a label of its own";
        if (key.damage().isPresent()) {
            clashes.add("a key with the label " + name + " is damaged: restore a backup");
        }
        if (key.isAmbiguous()) {
            clashes.add("several keys have the label " + name
                    + " and the same version number, so none protects new data by that name (programs that choose"
                    + " keys by id are not affected): " + remedy);
        } else if (plain.size() > 1) {
            clashes.add(plain.size() + " versions have the label " + name + ", so a program may take the wrong one: "
                    + remedy);
        } else if (key.versions().stream().map(Version::label).distinct().count()
                < key.versions().size()) {
            clashes.add("two older versions of " + name + " have the same label: " + remedy);
        }
        for (HsmObject stray : parts.strays(key)) {
            clashes.add("a " + EffectText.kind(stray) + " with the label " + name + " is for another key: "
                    + (Parts.isChangeable(stray) ? repair + " relabels it" : "it is protected, so rename the key"));
        }
        for (Version version : key.visible()) {
            long certificates = parts.certificates(version.key());
            if (certificates > 1) {
                clashes.add(KeyWording.quoted(version.key()) + " has " + certificates
                        + " certificates: `ferrohsm cert import` with the current one removes the others");
            }
        }
        return clashes;
    }

    static ShellCommand repair(NamedKey key) {
        return ShellCommand.of("ferrohsm key repair").argument(key.name());
    }
}
