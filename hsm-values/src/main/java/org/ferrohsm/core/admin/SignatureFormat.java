// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What the signature of a file looks like. */
public enum SignatureFormat {
    /** The key's own signature, as OpenSSL verifies it. */
    BARE,
    /** Detached, in ASCII armor. */
    OPENPGP,
    /** Detached, without armor. */
    OPENPGP_BINARY,
    /** The text, followed by its signature. */
    OPENPGP_CLEAR,
    /** Inside a Windows program. */
    AUTHENTICODE,
    /** Inside a jar. */
    JAR;

    public static Optional<SignatureFormat> named(String name) {
        return Arrays.stream(values())
                .filter(each -> each.toString().equals(name))
                .findFirst();
    }

    public boolean isOpenPgp() {
        return this != BARE && !isEmbedded();
    }

    /** Whether the signature goes inside the file. The caller builds what is signed, and the token signs only its digest. */
    public boolean isEmbedded() {
        return this == AUTHENTICODE || this == JAR;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
