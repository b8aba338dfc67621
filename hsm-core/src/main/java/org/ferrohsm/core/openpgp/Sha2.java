// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import java.util.Arrays;
import java.util.Locale;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.mechanism.Hash;

/** The hashes with which files are signed. */
public enum Sha2 {
    SHA256(Hash.SHA256, HashAlgorithmTags.SHA256),
    SHA384(Hash.SHA384, HashAlgorithmTags.SHA384),
    SHA512(Hash.SHA512, HashAlgorithmTags.SHA512);

    private final Hash hash;
    private final int tag;

    Sha2(Hash hash, int tag) {
        this.hash = hash;
        this.tag = tag;
    }

    public static Sha2 named(String name) {
        return Arrays.stream(values())
                .filter(each -> each.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> Fault.MECHANISM_INVALID.because("the hash must be sha256, sha384 or sha512"));
    }

    public Hash hash() {
        return hash;
    }

    /** Its number in OpenPGP. */
    public int tag() {
        return tag;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
