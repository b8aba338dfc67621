// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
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
 * A token's entries by alias, as they were when they were read. Each version of a key is an entry, with or without a certificate.
 * So is each certificate that has a label and belongs to no key; those without a label are members of chains.
 */
final class Directory {
    /** The directory before anything has been read. */
    static final Directory EMPTY = new Directory(Collections.emptyMap());

    /** The aliases that need not be labels: a CKA_ID or CKA_UNIQUE_ID, alone or after a label. */
    private static final Pattern WITH_ID = Pattern.compile("(?s)(.*/)?[0-9a-f-]*");

    private final Map<String, StoredEntry> entries;

    private Directory(Map<String, StoredEntry> entries) {
        this.entries = entries;
    }

    /** Reads the token, as far as its login shows it. */
    static Directory read(Token token) {
        return token.call(session -> new Directory(named(session, list(token.named(), session))));
    }

    /** This directory with one alias read again. That costs as much as reading them all only if the alias is no plain label. */
    Directory updated(Token token, String alias) {
        return token.call(session -> {
            List<StoredEntry> labelled = entriesOf(token.named().read(session.handle(), alias))
                    .filter(entry -> entry.named().label().equals(alias))
                    .toList();
            Map<String, StoredEntry> after = new LinkedHashMap<>(entries);
            if (labelled.size() == 1) {
                after.put(alias, labelled.get(0));
            } else if (WITH_ID.matcher(alias).matches() || Item.hasCertificate(session, alias)) {
                return new Directory(named(session, list(token.named(), session)));
            } else {
                after.remove(alias);
            }
            return new Directory(Collections.unmodifiableMap(after));
        });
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
        Map<UUID, StoredEntry> entries = new LinkedHashMap<>();
        for (Optional<Long> from = Optional.of(0L); from.isPresent(); ) {
            Page page = named.list(session.handle(), from.get());
            page.keys().stream()
                    .flatMap(Directory::entriesOf)
                    .forEach(entry -> entries.put(entry.named().id(), entry));
            from = page.next();
        }
        return entries.values().stream()
                .sorted(Comparator.comparing(entry -> !entry.isKey()))
                .toList();
    }

    private static Stream<StoredEntry> entriesOf(NamedKey key) {
        return Stream.concat(
                key.versions().stream()
                        .filter(version -> !version.isHidden())
                        .map(version -> StoredEntry.of(key, version)),
                key.loose().stream()
                        .filter(part -> part.objectClass() == Cko.CKO_CERTIFICATE
                                && !part.hidden()
                                && !part.label().isEmpty())
                        .map(StoredEntry::of));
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
