// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.ferrohsm.core.token.EntryKind.Use.ADVICE;
import static org.ferrohsm.core.token.EntryKind.Use.DECIDES;
import static org.ferrohsm.core.token.EntryKind.Use.DECIDES_IN_BOOK;
import static org.ferrohsm.core.token.EntryKind.Use.DECIDES_UNRECORDED;
import static org.ferrohsm.core.token.EntryKind.Use.DERIVED;
import static org.ferrohsm.core.token.EntryKind.Use.RECORDED;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.store.api.Scopes;

/**
 * A kind of entry in the store, and what follows if one is hidden or an older one is put back (docs/spec/seal.md). The rows of tokens
 * and objects decide, and the records of the log are what all else is compared with.
 *
 * @param pattern the entry's name, or its beginning and a star
 */
public record EntryKind(String pattern, Use use) {
    /** What depends on an entry, and what shows that it is the last one. */
    public enum Use {
        /** It decides. Under version 2 of the policy, it is compared with a digest that the log records. */
        DECIDES,
        /** It decides, and the token's governance book has its digest. */
        DECIDES_IN_BOOK,
        /** It decides, and is part of the log or is compared with it directly. */
        RECORDED,
        /** It decides, but is read before the log can be, or changes with every attempt of a stranger. */
        DECIDES_UNRECORDED,
        /** It follows from rows that decide, and is checked against them or built again. */
        DERIVED,
        /** Without it, or with an older one, nothing that a policy forbids becomes possible. */
        ADVICE
    }

    /** The entries of a token. The first row that matches counts. */
    public static final List<EntryKind> OF_TOKEN = List.of(
            new EntryKind("governance/book", RECORDED),
            new EntryKind("state", RECORDED),
            new EntryKind("governance/policy", DECIDES_IN_BOOK),
            new EntryKind("governance/people", DECIDES_IN_BOOK),
            new EntryKind("governance/entries", DECIDES_IN_BOOK),
            new EntryKind("governance/module/*", DECIDES_IN_BOOK),
            new EntryKind("governance/request/*", DECIDES_IN_BOOK),
            new EntryKind("governance/counts/*", DECIDES_IN_BOOK),
            new EntryKind("governance/service/*", DECIDES_IN_BOOK),
            new EntryKind("governance/lasting/*", DECIDES_IN_BOOK),
            new EntryKind("governance/person/*", DECIDES_IN_BOOK),
            new EntryKind("governance/issued/*", DECIDES),
            new EntryKind("governance/change/seen/*", DECIDES),
            new EntryKind("pins", DECIDES),
            new EntryKind("login/*", DECIDES),
            new EntryKind("key/*", DECIDES),
            new EntryKind("kept/*", DECIDES),
            new EntryKind("destroyed/*", DECIDES),
            new EntryKind("lifecycle/*", DECIDES),
            new EntryKind("openpgp/*", DECIDES),
            new EntryKind("deletable/*", DECIDES),
            new EntryKind("encryptions/*", DECIDES),
            new EntryKind("own-pin/*", DECIDES),
            new EntryKind("tries/*", DECIDES_UNRECORDED),
            new EntryKind("governance/change/text/*", DERIVED),
            new EntryKind("governance/result/*", DERIVED),
            new EntryKind("entries/*", DERIVED),
            new EntryKind("listing", DERIVED),
            new EntryKind("listing/*", DERIVED),
            new EntryKind("rows", DERIVED),
            new EntryKind("rows/*", DERIVED),
            new EntryKind("terms/*", DERIVED),
            new EntryKind("governance/change/request/*", ADVICE),
            new EntryKind("governance/change/past/*", ADVICE),
            new EntryKind("governance/change/count", ADVICE),
            new EntryKind("governance/job/*", ADVICE),
            new EntryKind("calls/*", ADVICE),
            new EntryKind("fetched/*", ADVICE),
            new EntryKind("usage/*", ADVICE));

    /** The entries of the store as a whole. No token's state covers them, so nothing new that decides belongs here. */
    public static final List<EntryKind> OF_STORE = List.of(
            new EntryKind("root", DECIDES_UNRECORDED),
            new EntryKind("moved.*", DECIDES_UNRECORDED),
            new EntryKind("audit.trial", DECIDES_UNRECORDED),
            new EntryKind("audit.head", RECORDED),
            new EntryKind("audit.head-mac", RECORDED),
            new EntryKind("audit.key", RECORDED),
            new EntryKind("audit.signer", RECORDED),
            new EntryKind("audit.first", DERIVED),
            new EntryKind("audit.checkpoint", DERIVED),
            new EntryKind("audit.tree", DERIVED),
            new EntryKind("audit.subtree.*", DERIVED),
            new EntryKind("audit.summary", DERIVED),
            new EntryKind("audit.tally", DERIVED),
            new EntryKind("audit.index.*", DERIVED),
            new EntryKind("free-slot", DERIVED),
            new EntryKind("audit.anchor.*", ADVICE),
            new EntryKind("audit.webhook.*", ADVICE),
            new EntryKind("audit.unsaved", ADVICE),
            new EntryKind("audit.unsaved.*", ADVICE),
            new EntryKind("audit.backup.*", ADVICE),
            new EntryKind("backups", ADVICE),
            new EntryKind("backups/*", ADVICE),
            new EntryKind("root.progress", ADVICE));

    /** The row for an entry, empty if the table lacks one. */
    public static Optional<EntryKind> of(UUID scope, String name) {
        for (EntryKind kind : scope.equals(Scopes.STORE) ? OF_STORE : OF_TOKEN) {
            if (kind.matches(name)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    /** Whether version 2 of the policy covers an entry. It covers a token's entry without a row too, so forgetting one opens no gap. */
    public static boolean isCovered(UUID scope, String name) {
        return !scope.equals(Scopes.STORE)
                && of(scope, name).map(kind -> kind.use == DECIDES).orElse(true);
    }

    /** What is covered of an entry's value: all but the counters of wrong PINs. */
    public static byte[] coveredPart(String name, byte[] value) {
        return name.equals(PinRow.ENTRY) ? PinRow.withoutTries(value) : value;
    }

    private boolean matches(String name) {
        return pattern.endsWith("*") ? name.regionMatches(0, pattern, 0, pattern.length() - 1) : name.equals(pattern);
    }
}
