// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.change;

import java.util.List;
import java.util.Locale;

/**
 * The kinds of item that a change can contain, in the order in which approvers read them. Signed texts contain these
 * names, so they must never change.
 */
public enum Kind {
    /** The policy document. It is in the field {@code text}, or in {@code base64} if it is not UTF-8. */
    POLICY("text", "base64"),
    APPROVER("person", "groups[]", "allow[]", "accounts[]", "key"),
    KEY("type", "usage[]", "tags[]", "origin", "id", "state"),
    CLIENT("owners[]", "allow[]", "keys[]", "issuers[]", "subjects[]", "credentials[]", "evidence[]"),
    /**
     * A credential that the HTTP service keeps for a client's JWTs. If it is for people's sign-ins or a KMIP
     * certificate instead, the field {@code for} says so.
     */
    CREDENTIAL(
            "for",
            "issuer",
            "subject",
            "claims[]",
            "audience",
            "algorithms[]",
            "jwks",
            "jwks-token-file",
            "ca",
            "until",
            "account",
            "id"),
    ISSUER("url", "audiences[]", "algorithm", "max-lifetime", "rotate-after", "cache-for", "other-keys[]"),
    WEBHOOK("format", "host", "address", "account"),
    /** The PINs that a person has under their own name. A change can only remove them. */
    PIN("roles[]");

    private static final String LIST = "[]";

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> declared;

    Kind(String... declared) {
        this.declared = List.of(declared);
    }

    /** Returns the names of the fields that an item of this kind can have, in the order in which they are shown. */
    List<String> fields() {
        return declared.stream().map(field -> field.replace(LIST, "")).toList();
    }

    boolean isList(String field) {
        return declared.contains(field + LIST);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
