// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The requester's statement of how a digest to be signed was computed from a Windows program or a jar
 * (docs/spec/signed-files.md). The token cannot check the statement. Approvers can, because it tells them how to
 * compute the digest from their own copy of the file.
 *
 * @param digest what the key signs, in hexadecimal
 * @param checksum the SHA-256 of the unsigned file, in hexadecimal
 * @param description the program's name in an Authenticode signature; it can be empty
 * @param url the URL in an Authenticode signature; it can be empty
 */
public record FileClaim(String digest, String checksum, String description, String url) {
    /** The limits on the description and the URL, worded for error messages. */
    public static final String LIMITS =
            "a description and an address can have at most 200 characters each, and no control characters or emoji. An address"
                    + " must be in ASCII, without spaces";

    /**
     * The pattern of a valid description. It allows only characters that fit in 16 bits, as Authenticode requires. It
     * also excludes U+FFFD, which replaces bytes that are not valid UTF-8.
     */
    private static final String DESCRIPTION = "[^\\p{Cc}\\p{Cs}\\x{fffd}-\\x{10ffff}]{0,200}";

    private static final String URL = "[!-~]{0,200}";
    private static final Pattern FORM =
            Pattern.compile("((?:[0-9a-f]{32}){2,4})\t([0-9a-f]{64})\t(" + DESCRIPTION + ")\t(" + URL + ")");

    /** Parses the output of {@link #encode}. Returns empty if it is malformed or exceeds the {@link #LIMITS}. */
    public static Optional<FileClaim> decode(byte[] encoded) {
        Matcher parts = FORM.matcher(new String(encoded, UTF_8));
        return parts.matches()
                ? Optional.of(new FileClaim(parts.group(1), parts.group(2), parts.group(3), parts.group(4)))
                : Optional.empty();
    }

    /** Whether a description and a URL are within the {@link #LIMITS}. */
    public static boolean canHave(String description, String url) {
        return description.matches(DESCRIPTION) && url.matches(URL);
    }

    /** Encodes the four fields in UTF-8, separated by tabs. */
    public byte[] encode() {
        return String.join("\t", digest, checksum, description, url).getBytes(UTF_8);
    }
}
