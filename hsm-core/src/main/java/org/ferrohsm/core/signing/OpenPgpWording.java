// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.signing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.text.Printable;

/** OpenPGP certificates in the words of requests and refusals. */
final class OpenPgpWording {
    private OpenPgpWording() {}

    static String names(List<String> userIds) {
        return KeyWording.some(userIds.stream()
                .map(each -> ShownText.quoted(Printable.line(each)))
                .toList());
    }

    static String fingerprints(List<OpenPgpKey> keys) {
        return KeyWording.some(keys.stream().map(OpenPgpKey::fingerprint).toList());
    }

    static String until(Optional<Instant> expires) {
        return expires.map(end -> "valid until " + end).orElse("without an expiry");
    }

    /** What verifiers will make of a certificate that they did not make of {@code before}, each after a semicolon. */
    static String news(Optional<OpenPgpCertificate> before, OpenPgpCertificate after) {
        List<String> news = new ArrayList<>();
        if (after.isRevoked(after.key())) {
            news.add("the key is REVOKED");
        }
        if (before.flatMap(OpenPgpCertificate::expires).isPresent()
                && after.expires().isEmpty()) {
            news.add("the key no longer expires");
        }
        List<String> dropped = before.stream()
                .flatMap(old -> old.userIds().stream())
                .filter(userId -> !after.userIds().contains(userId))
                .toList();
        if (!dropped.isEmpty()) {
            news.add("it revokes " + names(dropped));
        }
        for (OpenPgpKey subkey : after.subkeys()) {
            Optional<String> was =
                    before.filter(old -> old.keys().contains(subkey)).map(old -> standing(old, subkey));
            if (!was.equals(Optional.of(standing(after, subkey)))) {
                news.add("the " + (was.isEmpty() && before.isPresent() ? "new " : "") + "subkey " + subkey.fingerprint()
                        + " " + standing(after, subkey));
            }
        }
        return news.stream().map(each -> "; " + each).collect(Collectors.joining());
    }

    private static String standing(OpenPgpCertificate certificate, OpenPgpKey subkey) {
        if (certificate.isRevoked(subkey)) {
            return "is revoked";
        }
        return certificate.isForSigning(subkey) ? "can sign, " + until(certificate.expires(subkey)) : "cannot sign";
    }

    /** Why a key cannot sign files, and what to do. */
    static String refusal(OpenPgpCertificate certificate, OpenPgpKey member) {
        if (certificate.isRevoked(certificate.key())) {
            return "the OpenPGP key " + certificate.key().fingerprint() + " is revoked: sign with another key";
        }
        String add = "add a subkey with `ferrohsm openpgp add-subkey`, or import one";
        if (certificate.isRevoked(member)) {
            return "the OpenPGP subkey " + member.fingerprint() + " is revoked: " + add;
        }
        if (!certificate.isForSigning(member)) {
            return "the OpenPGP certificate does not let " + member.fingerprint()
                    + " sign files: use a subkey that may, or " + add;
        }
        return "the OpenPGP key " + member.fingerprint() + " expired at "
                + certificate.expires(member).orElseThrow()
                + ": extend it with `ferrohsm openpgp renew --expires`, or with its offline primary key and `ferrohsm cert import`";
    }
}
