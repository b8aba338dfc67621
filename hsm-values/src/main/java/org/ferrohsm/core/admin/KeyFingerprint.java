// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The SHA-256 of a key's SubjectPublicKeyInfo, with which the description of a request ends, so that the votes cover it.
 */
public final class KeyFingerprint {
    private static final String WORDS = "; the key's public key has the SHA-256 ";
    private static final Pattern AT_END = Pattern.compile(WORDS + "([0-9a-f]{64})\\z");

    private KeyFingerprint() {}

    /** A description that ends with this fingerprint, which is in hexadecimal. */
    public static String after(String description, String fingerprint) {
        return description + WORDS + fingerprint;
    }

    /** The fingerprint at the end of a description. */
    public static Optional<String> in(@Nullable String description) {
        return Optional.ofNullable(description)
                .map(AT_END::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1));
    }

    /** A description without its fingerprint. */
    public static String without(String description) {
        return AT_END.matcher(description).replaceFirst("");
    }
}
