// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;

/** A key as gpg's users name it: by fingerprint, key ID or user ID. The empty name fits every key. */
record OpenPgpName(String text) {
    private static final int FINGERPRINT_DIGITS = 40;
    private static final Pattern HEX = Pattern.compile("(?:0[xX])?(\\p{XDigit}{8}|\\p{XDigit}{16}|\\p{XDigit}{40})!?");

    boolean isFingerprint() {
        return digits().filter(digits -> digits.length() == FINGERPRINT_DIGITS).isPresent();
    }

    /** Whether no other key of the certificate may sign in place of the one that is named. */
    boolean isExact() {
        return digits().isPresent() && text.strip().endsWith("!");
    }

    boolean names(OpenPgpKey key) {
        return digits().filter(key.fingerprint()::endsWith).isPresent();
    }

    boolean fits(OpenPgpCertificate certificate) {
        return digits().isPresent()
                ? certificate.keys().stream().anyMatch(this::names)
                : text.isEmpty() || certificate.userIds().stream().anyMatch(this::fitsUserId);
    }

    private boolean fitsUserId(String userId) {
        String lower = userId.toLowerCase(Locale.ROOT);
        String address = lower.replaceFirst("^.*<([^<>]*)>.*$", "$1");
        String rest = text.substring(1).toLowerCase(Locale.ROOT);
        return switch (text.charAt(0)) {
            case '=' -> userId.equals(text.substring(1));
            case '<' -> rest.equals(address + ">");
            case '@' -> address.contains(rest);
            case '*' -> lower.contains(rest);
            default -> lower.contains(text.toLowerCase(Locale.ROOT));
        };
    }

    /** gpg prints fingerprints in groups of four. */
    private Optional<String> digits() {
        Matcher hex = HEX.matcher(text.strip().replaceAll("(?<=\\p{XDigit}{4}) {1,2}", ""));
        return hex.matches() ? Optional.of(hex.group(1).toUpperCase(Locale.ROOT)) : Optional.empty();
    }
}
