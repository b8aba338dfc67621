// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.governance.Registry.Rows;

/** One token's claims to identities, in one transaction. */
final class TokenClaims {
    final Rows rows;
    final Map<Callers, Claim> claims = new LinkedHashMap<>();
    private final List<Claim> present;

    TokenClaims(Rows rows, Stream<Claim> implied) {
        this.rows = rows;
        present = implied.toList();
        Stream.concat(present.stream(), rows.all(Claim.KIND).stream().map(Claim::decode))
                .forEach(claim -> claims.put(claim.callers(), claim));
        claims.values().removeIf(claim -> claim.rank() == Claim.NONE);
    }

    long rank(Callers callers) {
        Claim claim = claims.get(callers);
        return claim == null ? Claim.NONE : claim.rank();
    }

    Stream<Claim> claims(Predicate<Callers> which) {
        return claims.values().stream().filter(claim -> which.test(claim.callers()));
    }

    /** The client of each valid credential that was made for these callers, by the credential's id. */
    Map<String, String> validCredentials(Callers callers) {
        Map<String, String> valid = new HashMap<>();
        for (ClientInfo client : Clients.list(rows)) {
            client.credentials().stream()
                    .filter(credential -> credential.expires() > rows.state().now())
                    .forEach(credential ->
                            valid.put(credential.id(), client.client().name()));
        }
        Map<String, String> theirs = new LinkedHashMap<>();
        Stream.concat(present.stream(), Stream.ofNullable(claims.get(callers)))
                .filter(claim -> claim.callers().equals(callers))
                .flatMap(claim -> claim.credentials().stream())
                .filter(valid::containsKey)
                .forEach(id -> theirs.put(id, valid.get(id)));
        return theirs;
    }

    boolean implies(Callers callers) {
        return present.stream().anyMatch(claim -> claim.callers().equals(callers));
    }

    boolean uses(Callers callers) {
        return callers.identity().kind() == Identity.Kind.ISSUER
                ? implies(callers)
                : !validCredentials(callers).isEmpty();
    }

    boolean holds(Callers callers) {
        return claims.containsKey(callers) && (rows.hasPolicy() || uses(callers));
    }

    /** A claim with all its clients. For one that release 1.0.0 wrote, only their credentials tell. */
    Claim withClients(Claim claim) {
        Set<String> names = new LinkedHashSet<>(claim.clients());
        names.addAll(validCredentials(claim.callers()).values());
        if (!claim.namesClients()) {
            Clients.list(rows).stream()
                    .filter(client -> client.credentials().stream()
                            .anyMatch(each -> claim.credentials().contains(each.id())))
                    .forEach(client -> names.add(client.client().name()));
        }
        return claim.withClients(names);
    }

    /** Empty if the client has the identity already, or if no other has had it. */
    Optional<IdentityMove> move(Callers callers, String client) {
        Claim same = claims.get(callers);
        if (same != null
                && (same.clients().contains(client)
                        || withClients(same).clients().contains(client))) {
            return Optional.empty();
        }
        return IdentityMove.to(
                client, claims(callers::overlaps).map(this::withClients).toList());
    }

    /** The clients of an identity once it has a new credential for this one. A move leaves it to those that still use it. */
    List<String> clientsAfter(Callers callers, String client) {
        Claim same = claims.get(callers);
        Set<String> names = new LinkedHashSet<>(
                same == null || move(callers, client).isPresent()
                        ? validCredentials(callers).values()
                        : withClients(same).clients());
        names.add(client);
        return List.copyOf(names);
    }

    /** The rows with which the other clients lose the overlapping identities that they no longer use. */
    Map<String, byte[]> yieldTo(Callers callers, String client) {
        return rowsOf(claims(callers::overlaps)
                .map(claim -> withClients(claim)
                        .lostBy(name -> !name.equals(client)
                                && !validCredentials(claim.callers()).containsValue(name))));
    }

    static Map<String, byte[]> rowsOf(Stream<Claim> changed) {
        return changed.collect(Collectors.toMap(Claim::row, Claim::encode));
    }
}
