// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenDescription;

/** The secret of an invitation or a sign-in. It wraps nothing, and names its slot and its person so that it is found without a search. */
record PersonSecret(TokenDescription token, String person) {
    static final String INVITATION = "fhsi_";
    static final String SIGN_IN = "fhsp_";

    private static final Pattern FORM = Pattern.compile("fhs[ip]_([0-9]{1,9})_([a-z0-9._-]{1,64})_[0-9a-f]{64}");
    private static final int BYTES = 32;

    /** Whom a secret claims to be for; empty if it is malformed or its slot has no token. */
    static Optional<PersonSecret> parse(String prefix, String secret, Slots slots) {
        Matcher parts = FORM.matcher(secret);
        if (!secret.startsWith(prefix)
                || !parts.matches()
                || !slots.contents().containsKey(Long.valueOf(parts.group(1)))) {
            return Optional.empty();
        }
        return slots.token(Long.parseLong(parts.group(1))).map(token -> new PersonSecret(token, parts.group(2)));
    }

    String generate(String prefix, SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return prefix + token.slot() + "_" + person + "_" + HexFormat.of().formatHex(bytes);
    }

    /** The person as audit records name them: the service has called, for somebody whom the daemon has recognised. */
    Actor actor(Caller service, String how) {
        return new Actor(service.account(), service.pid(), RequesterId.personLogin(person), how);
    }
}
