// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.openpgp.KeyAlgorithm;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;

/**
 * A certificate as gpg lists it.
 *
 * @param held the versions that are keys of this certificate; there is at least one
 */
record GpgListing(List<CertifiedSigner> held, boolean isSecret) {
    private static final int KEY_ID_DIGITS = 16;
    private static final Pattern ESCAPED = Pattern.compile("[:\\\\\\p{Cntrl}]");

    private OpenPgpCertificate certificate() {
        return held.get(0).certificate();
    }

    /** For people, and for scripts that cut the key ID out of it. */
    List<String> text(String keyIdFormat) {
        List<String> lines = new ArrayList<>();
        for (OpenPgpKey key : certificate().keys()) {
            String id = keyId(key).substring(keyIdFormat.endsWith("short") ? KEY_ID_DIGITS / 2 : 0);
            lines.add(String.format(
                    "%-6s%s%s %s [%s]%s",
                    recordType(key) + (isSecret && !isHeld(key) ? "#" : ""),
                    KeyAlgorithm.of(key).name(),
                    keyIdFormat.equals("none") ? "" : (keyIdFormat.startsWith("0x") ? "/0x" : "/") + id,
                    day(key.created()),
                    uses(key).toUpperCase(Locale.ROOT),
                    certificate()
                            .expires(key)
                            .map(end -> " [expires: " + day(end) + "]")
                            .orElse("")));
            lines.add("      " + key.fingerprint());
            if (isPrimary(key)) {
                certificate().userIds().forEach(each -> lines.add("uid           [ unknown] " + PlainText.line(each)));
            }
        }
        lines.add("");
        return lines;
    }

    /** The records of {@code --with-colons}. */
    List<String> colons() {
        List<String> lines = new ArrayList<>();
        for (OpenPgpKey key : certificate().keys()) {
            boolean signs = held.stream().anyMatch(CertifiedSigner::canSign);
            lines.add(String.format(
                    "%s:%s:%s:%s:%s:%s:%s:::::%s:::%s:",
                    recordType(key),
                    validity(key),
                    KeyAlgorithm.of(key).bits(),
                    KeyAlgorithm.of(key).number(),
                    keyId(key),
                    key.created().getEpochSecond(),
                    certificate()
                            .expires(key)
                            .map(end -> Long.toString(end.getEpochSecond()))
                            .orElse(""),
                    uses(key) + (isPrimary(key) && signs ? "S" : ""),
                    !isSecret ? "" : isHeld(key) ? "+" : "#"));
            lines.add("fpr:::::::::" + key.fingerprint() + ":");
            if (isPrimary(key)) {
                certificate().userIds().forEach(each -> lines.add("uid:-::::::::" + escaped(each) + ":"));
            }
        }
        return lines;
    }

    private String recordType(OpenPgpKey key) {
        return isPrimary(key) ? (isSecret ? "sec" : "pub") : (isSecret ? "ssb" : "sub");
    }

    private String validity(OpenPgpKey key) {
        boolean hasExpired = certificate()
                .expires(key)
                .filter(Machine.clock().instant()::isAfter)
                .isPresent();
        return certificate().isRevoked(key) ? "r" : hasExpired ? "e" : "-";
    }

    private String uses(OpenPgpKey key) {
        return (certificate().signingKeys().contains(key) ? "s" : "") + (isPrimary(key) ? "c" : "");
    }

    private boolean isPrimary(OpenPgpKey key) {
        return key.equals(certificate().key());
    }

    private boolean isHeld(OpenPgpKey key) {
        return held.stream()
                .anyMatch(each -> each.signer().isActive() && each.key().equals(key));
    }

    private static String keyId(OpenPgpKey key) {
        return key.fingerprint().substring(key.fingerprint().length() - KEY_ID_DIGITS);
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    private static String escaped(String text) {
        return ESCAPED.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        String.format("\\x%02x", (int) found.group().charAt(0))));
    }
}
