// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The formats of the data that a key signs. Policies contain these names, so they must never change. */
public enum SignedFormat {
    /**
     * Data or a digest exactly as the caller gives it, without a file format. Its signature can pass for one of any
     * other format.
     */
    BARE("bare signatures"),
    /** OpenPGP signatures and certificates, whose signed bytes the token builds itself. */
    OPENPGP("OpenPGP signatures"),
    /** Certificates, revocation lists and the key's own certificate requests, which the token parses. */
    X509("X.509 certificates and revocation lists");

    private final String words;

    SignedFormat(String words) {
        this.words = words;
    }

    static Set<SignedFormat> listedIn(JsonFields rule) {
        return rule.texts("formats").stream()
                .map(name -> Stream.of(values())
                        .filter(each -> each.toString().equals(name))
                        .findFirst()
                        .orElseThrow(() -> rule.wrong("formats", "\"formats\" can only contain bare, openpgp, x509")))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Describes formats, such as {@code bare signatures and OpenPGP signatures}. */
    public static String inWords(Collection<SignedFormat> formats) {
        return formats.stream().sorted().map(each -> each.words).collect(Collectors.joining(" and "));
    }

    /** Returns the name as it is written in a policy. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
