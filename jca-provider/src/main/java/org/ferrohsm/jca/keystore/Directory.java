// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.admin.NamedKeyOperations.Page;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.jca.token.Token;
import org.jspecify.annotations.Nullable;

/**
 * A token's entries by alias, as they were at one moment. Each version of a key is an entry, with or without a certificate.
 * So is each certificate that has a label and belongs to no key; those without a label are members of chains.
 */
final class Directory {
    /** The directory of an empty token. */
    static final Directory EMPTY = new Directory(Collections.emptyMap());

    private final Map<String, StoredEntry> entries;

    private Directory(Map<String, StoredEntry> entries) {
        this.entries = entries;
    }

    /** Reads the token, as far as its login shows it. */
    static Directory read(Token token) {
        return token.call(session -> new Directory(named(session, list(token.named(), session))));
    }

    /** By alias. */
    Map<String, StoredEntry> entries() {
        return entries;
    }

    @Nullable
    StoredEntry get(String alias) {
        return entries.get(alias);
    }

    /** The alias of an entry with one of these certificates, unless it is {@code hidden}. */
    Optional<String> aliasOfCertificate(long[] handles, Predicate<StoredEntry> hidden) {
        for (Map.Entry<String, StoredEntry> entry : entries.entrySet()) {
            Item certificate = entry.getValue().certificateItem();
            if (certificate != null
                    && LongStream.of(handles).anyMatch(handle -> handle == certificate.handle())
                    && !hidden.test(entry.getValue())) {
                return Optional.of(entry.getKey());
            }
        }
        return Optional.empty();
    }

    /** Keys come before certificates. An entry that is renamed between two pages is listed once. */
    private static List<StoredEntry> list(NamedKeyOperations named, Session session) {
        Map<UUID, StoredEntry> keys = new LinkedHashMap<>();
        Map<UUID, StoredEntry> certificates = new LinkedHashMap<>();
        for (Optional<Long> from = Optional.of(0L); from.isPresent(); ) {
            Page page = named.list(session.handle(), from.get());
            for (NamedKey key : page.keys()) {
                key.versions().stream()
                        .filter(version -> !version.isHidden())
                        .forEach(version -> keys.put(version.id(), StoredEntry.of(key, version)));
                key.loose().stream()
                        .filter(part -> part.objectClass() == Cko.CKO_CERTIFICATE
                                && !part.hidden()
                                && !part.label().isEmpty())
                        .forEach(part -> certificates.put(part.id(), StoredEntry.of(part)));
            }
            from = page.next();
        }
        return Stream.concat(keys.values().stream(), certificates.values().stream())
                .toList();
    }

    /** Labels first; where they repeat CKA_ID is added, and where that repeats too CKA_UNIQUE_ID. */
    private static Map<String, StoredEntry> named(Session session, List<StoredEntry> entries) {
        Map<String, StoredEntry> named = new LinkedHashMap<>();
        List<StoredEntry> left = entries;
        for (Function<StoredEntry, String> name : List.<Function<StoredEntry, String>>of(
                entry -> label(session, entry),
                entry -> label(session, entry) + "/" + entry.named().hexId(session),
                entry -> label(session, entry) + "/" + entry.named().id())) {
            Map<String, List<StoredEntry>> groups =
                    left.stream().collect(Collectors.groupingBy(name, LinkedHashMap::new, Collectors.toList()));
            List<StoredEntry> ambiguous = new ArrayList<>();
            groups.forEach((alias, group) -> {
                if (group.size() == 1 && !named.containsKey(alias)) {
                    named.put(alias, group.get(0));
                } else {
                    ambiguous.addAll(group);
                }
            });
            left = ambiguous;
        }
        return Collections.unmodifiableMap(named);
    }

    private static String label(Session session, StoredEntry entry) {
        Item certificate = entry.certificateItem();
        if (!entry.named().label().isEmpty()) {
            return entry.named().label();
        }
        if (certificate != null && !certificate.label().isEmpty()) {
            return certificate.label();
        }
        String id = entry.named().hexId(session);
        return id.isEmpty() ? entry.named().id().toString() : id;
    }
}
