// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The answers to {@code setup}'s questions.
 *
 * @param requesters the people who may ask for a signature besides the job; empty for anyone
 * @param publicKeys the files of those people who need no invitation
 * @param issuerAudience whom the JWTs of the issuer are for; empty for no issuer
 */
record Plan(
        String token,
        URI url,
        int quorum,
        List<String> approvers,
        List<String> administrators,
        List<String> auditors,
        List<String> requesters,
        Map<String, String> publicKeys,
        Set<Product> products,
        Optional<CiJob> ci,
        Optional<Chat> chat,
        boolean hasAuthority,
        Optional<String> issuerAudience) {
    /** A webhook. Its {@code url} is a SOURCE, since the address is a secret. */
    record Chat(String format, String url) {}

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (voters(approvers, ci.map(CiJob::owner)) == quorum) {
            warnings.add("No approver is spare: while one is away, no release can be signed.");
        }
        if (administrators.size() == quorum) {
            warnings.add("No administrator is spare: if one loses their key, the policy can never change again.");
        }
        return warnings;
    }

    /** The owner of a client cannot approve its requests. */
    static long voters(List<String> approvers, Optional<String> owner) {
        return approvers.stream()
                .filter(name -> !owner.equals(Optional.of(name)))
                .count();
    }
}
