// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The checksum of what a request would sign, as {@code sha256sum} and its siblings print it. It is the last remark of the description,
 * before the {@link KeyFingerprint}. The request's own digest of the data is one that no usual tool computes.
 */
public final class DataChecksum {
    private static final String WORDS = "the data has the checksum ";
    private static final Pattern AT_END = Pattern.compile("; " + WORDS + "((?:[0-9a-f]{32}){2,4})\\z");

    private DataChecksum() {}

    /** The remark for a checksum, which is in hexadecimal. */
    public static String remark(String checksum) {
        return WORDS + checksum;
    }

    public static boolean isRemark(String remark) {
        return remark.startsWith(WORDS);
    }

    /** Keeps words that a requester may have chosen from passing for the remark. */
    public static String notEndingWithOne(String words) {
        return AT_END.matcher(words).find() ? words + "." : words;
    }

    /** The checksum in a request's description. */
    public static Optional<String> in(@Nullable String description) {
        return Optional.of(AT_END.matcher(KeyFingerprint.without(Objects.toString(description, ""))))
                .filter(Matcher::find)
                .map(found -> found.group(1));
    }

    /** A description without its checksum and its fingerprint. */
    public static String without(String description) {
        return AT_END.matcher(KeyFingerprint.without(description)).replaceFirst("");
    }
}
