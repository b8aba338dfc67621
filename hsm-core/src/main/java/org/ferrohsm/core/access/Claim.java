// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.governance.Registry;

/**
 * A token's claim to an identity.
 *
 * @param rank above that of every claim to the identity that existed when this one was made; 0 if it is older than that rule
 * @param credentials the ids of those that were made for it
 * @param clients those that have the identity, also after their credentials have ended; empty if release 1.0.0 wrote the claim
 * @param former those that have lost it, or whose name another client has now
 */
public record Claim(Callers callers, long rank, List<String> credentials, List<String> clients, List<String> former) {
    static final String KIND = Registry.LASTING + "identity/";

    /** The rank of no claim. A row has it to cancel an implied one. */
    static final long NONE = -1;

    private static final long WITH_CONDITIONS = 2;
    private static final int MOST_FORMER = 8;

    /** Clients are stored among the ids of the credentials, with these prefixes. */
    private static final String CLIENT = "client:";

    private static final String FORMER = "former:";

    /** What follows from a row that names the identity for a purpose of its own. */
    public static Claim implied(Callers callers, List<String> credentials) {
        return new Claim(callers, 0, credentials, List.of(), List.of());
    }

    boolean namesClients() {
        return !clients.isEmpty() || !former.isEmpty();
    }

    Claim withClients(Collection<String> names) {
        return new Claim(callers, rank, credentials, List.copyOf(names), former);
    }

    /** The same after some of its credentials have got other ids. */
    Claim withNewIds(Map<String, String> ids) {
        return new Claim(
                callers,
                rank,
                credentials.stream().map(id -> ids.getOrDefault(id, id)).toList(),
                clients,
                former);
    }

    /** The same after some of its clients have lost the identity. */
    Claim lostBy(Predicate<String> loses) {
        return new Claim(
                callers,
                rank,
                credentials,
                clients.stream().filter(loses.negate()).toList(),
                Stream.concat(clients.stream().filter(loses), former.stream())
                        .distinct()
                        .limit(MOST_FORMER)
                        .toList());
    }

    String row() {
        return KIND + callers.id();
    }

    byte[] encode() {
        Identity identity = callers.identity();
        boolean isExact = callers.conditions().isEmpty();
        RecordFields fields = isExact ? RowFields.begin() : RowFields.begin(WITH_CONDITIONS);
        fields.put(2, identity.kind().name());
        fields.put(3, identity.name());
        fields.put(4, identity.issuer());
        fields.put(5, identity.audience());
        if (rank != NONE) {
            fields.put(6, rank);
        }
        fields.put(
                7,
                Stream.of(
                                credentials.stream(),
                                clients.stream().map(CLIENT::concat),
                                former.stream().map(FORMER::concat))
                        .flatMap(words -> words)
                        .collect(Collectors.joining(" ")));
        fields.put(8, isExact ? null : String.join("\n", callers.conditions()));
        return CborWriter.encode(fields.dictionary());
    }

    static Claim decode(byte[] row) {
        return RowFields.decode(row, WITH_CONDITIONS, fields -> {
            Identity identity =
                    new Identity(Identity.Kind.valueOf(fields.text(2)), fields.text(3), fields.text(4), fields.text(5));
            List<String> words = RowFields.words(fields.text(7));
            return new Claim(
                    new Callers(identity, RowFields.lines(fields.optionalText(8))),
                    Objects.requireNonNullElse(fields.optionalNumber(6), NONE),
                    words.stream().filter(word -> !word.contains(":")).toList(),
                    after(CLIENT, words),
                    after(FORMER, words));
        });
    }

    private static List<String> after(String prefix, List<String> words) {
        return words.stream()
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()))
                .toList();
    }
}
