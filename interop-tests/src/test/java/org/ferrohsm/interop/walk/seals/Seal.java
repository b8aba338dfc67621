// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.seals;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * A seal as the operator knows it.
 *
 * @param secrets the files with its passphrase, or with just enough shares; none for a key file
 */
record Seal(String name, List<Path> secrets) {
    static final Seal DEFAULT = new Seal("default", List.of());

    boolean needsPeople() {
        return !secrets.isEmpty();
    }

    /** Where its key file is, below the home folder. */
    String keyFile() {
        return Safe.CONFIGURATION + (equals(DEFAULT) ? "/seal.key" : "/seals/" + name + ".key");
    }

    /** {@code --secret} for each secret of these seals. */
    static String options(Collection<Seal> seals) {
        return " --secret file:{}".repeat(secrets(seals).size());
    }

    static List<Path> secrets(Collection<Seal> seals) {
        return seals.stream().flatMap(seal -> seal.secrets.stream()).toList();
    }
}
