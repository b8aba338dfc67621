// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.security.MessageDigest;
import java.util.regex.Matcher;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.token.Slots;

/** Recognises the credentials of this store's clients, without logging in. */
public record StoreCredentials(Registry registry, Slots slots) {
    public boolean includes(String secret) {
        Matcher parts = Credential.SECRET.matcher(secret);
        if (!parts.matches() || !slots.contents().containsKey(Long.valueOf(parts.group(1)))) {
            return false;
        }
        byte[] digest = Credential.digestOf(secret);
        return slots
                .token(Long.parseLong(parts.group(1)))
                .flatMap(token -> registry.read(token.id(), rows -> ClientRow.find(rows, parts.group(2))))
                .stream()
                .flatMap(client -> client.credentials().stream())
                .anyMatch(credential -> MessageDigest.isEqual(credential.digest(), digest));
    }
}
