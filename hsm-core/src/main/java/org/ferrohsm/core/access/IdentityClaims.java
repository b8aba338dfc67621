// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.ClientOperations.IdentityInfo;
import org.ferrohsm.core.admin.JwtClaims;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.Registry.Rows;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.ShellCommand;

/**
 * Keeps an identity with one token. Otherwise a token without a policy could answer the callers of one that has a policy. Under a
 * policy a claim outlasts its client or issuer, and only the administration quorum ends it. A claim also names its clients, so that
 * a move to another is seen.
 */
public final class IdentityClaims {
    private static final int MAX_CLAIMS = 1024;
    private static final int LONGEST_IDENTITY = 2048;

    private final Registry registry;
    private final Function<Rows, Stream<Claim>> implied;

    /** {@code implied} gives the claims of a token's issuers and applied credentials, which may be older than rows for claims. */
    public IdentityClaims(Registry registry, Function<Rows, Stream<Claim>> implied) {
        this.registry = registry;
        this.implied = implied;
    }

    /** A claim of another token. */
    private record Held(TokenClaims token, Claim claim) {}

    private TokenClaims claimsOf(Rows rows) {
        return new TokenClaims(rows, implied.apply(rows));
    }

    private List<TokenClaims> others(Rows own) {
        return registry.others(own).stream().map(this::claimsOf).toList();
    }

    /** The claim to any of these callers that comes before that of {@code own}, if there is one. */
    private static Optional<Held> holder(TokenClaims own, List<TokenClaims> others, Callers callers) {
        return others.stream()
                .flatMap(other -> other.claims(callers::overlaps).map(claim -> new Held(other, claim)))
                .filter(held -> held.claim.rank() > own.rank(callers) && held.token.holds(held.claim.callers()))
                .max(Comparator.comparingLong(held -> held.claim.rank()));
    }

    /**
     * The rows that give a token these identities.
     *
     * @param client whose they are; empty for an issuer's
     * @param credentials the ids of the new ones that are for them
     * @throws org.ferrohsm.core.fault.HsmException ACTION_PROHIBITED if another token or client has one
     */
    public Map<String, byte[]> take(Rows rows, List<Callers> identities, String client, List<String> credentials) {
        TokenClaims own = claimsOf(rows);
        List<TokenClaims> others = others(rows);
        Map<String, byte[]> taken = new HashMap<>();
        for (Callers callers : identities) {
            Claim claim = claim(own, others, callers, client, credentials);
            callers.check();
            holder(own, others, callers).ifPresent(held -> {
                throw Fault.ACTION_PROHIBITED.because(refusal(held, callers));
            });
            requireOneClient(own, callers, client);
            if (!client.isEmpty() && own.move(callers, client).isPresent()) {
                taken.putAll(own.yieldTo(callers, client));
            }
            taken.put(claim.row(), claim.encode());
        }
        return taken;
    }

    /** The callers for whom each credential was made, by its id. */
    Map<String, Callers> callersByCredential(Rows rows) {
        Map<String, Callers> callers = new HashMap<>();
        Stream.concat(implied.apply(rows), claimsOf(rows).claims.values().stream())
                .forEach(claim -> claim.credentials().forEach(id -> callers.put(id, claim.callers())));
        return callers;
    }

    /** Whom a credential for these callers takes them from, if anybody. */
    Optional<IdentityMove> move(Rows rows, Callers callers, String client) {
        return claimsOf(rows).move(callers, client);
    }

    /** The rows that name the clients of the claims that release 1.0.0 wrote, while their credentials still tell. */
    Map<String, byte[]> recordClients(Rows rows) {
        TokenClaims own = claimsOf(rows);
        return TokenClaims.rowsOf(own.claims(callers -> callers.identity().kind() != Identity.Kind.ISSUER)
                .filter(claim -> !claim.namesClients())
                .map(own::withClients)
                .filter(Claim::namesClients));
    }

    /** The rows that keep a new client from inheriting the identities of an earlier one with its name. */
    Map<String, byte[]> disinherit(Rows rows, String client) {
        return TokenClaims.rowsOf(claimsOf(rows).claims.values().stream()
                .filter(claim -> claim.clients().contains(client))
                .map(claim -> claim.lostBy(client::equals)));
    }

    /** Clients can share an exact subject, between which a Vault login chooses by its role. With patterns, it would be by mistake. */
    private static void requireOneClient(TokenClaims own, Callers callers, String client) {
        own.claims(callers::overlaps)
                .map(Claim::callers)
                .filter(other ->
                        !other.conditions().isEmpty() || !callers.conditions().isEmpty())
                .forEach(other -> own.validCredentials(other).values().stream()
                        .filter(name -> !name.equals(client))
                        .forEach(name -> {
                            throw Fault.ACTION_PROHIBITED.because("one JWT could stand for both " + client + " and "
                                    + name + ", which has " + other
                                    + ": give them different values of one claim, or different audiences");
                        }));
    }

    private String refusal(Held held, Callers wanted) {
        TokenClaims holder = held.token;
        Callers theirs = held.claim.callers();
        String advice = holder.uses(theirs) ? "remove it there" : "";
        if (holder.rows.hasPolicy()) {
            advice += (advice.isEmpty() ? "" : " and ") + "have that token's administrators approve "
                    + ShellCommand.of("ferrohsm client identities")
                            .option("--release", theirs.id())
                            .option("--token", registry.label(holder.rows));
        }
        return wanted
                + (theirs.equals(wanted) ? "" : " overlaps " + theirs.shown().name() + ", which")
                + " belongs to the token " + KeyWording.quoted(registry.label(holder.rows)) + ": choose another "
                + (wanted.identity().kind() == Identity.Kind.JWT ? "audience" : "one") + ", or " + advice;
    }

    private static Claim claim(
            TokenClaims own, List<TokenClaims> others, Callers callers, String client, List<String> credentials) {
        String text = callers.toString();
        if (callers.shown().name().isEmpty()
                || text.length() > LONGEST_IDENTITY
                || text.chars().anyMatch(Character::isISOControl)) {
            throw Fault.ARGUMENTS_BAD.because("an identity needs a name, and can have at most " + LONGEST_IDENTITY
                    + " characters, none of them a control character");
        }
        if (!own.claims.containsKey(callers) && own.claims.size() >= MAX_CLAIMS) {
            throw Fault.ARGUMENTS_BAD.because("a token can have at most " + MAX_CLAIMS
                    + " identities: release some with `ferrohsm client identities`");
        }
        long highest = others.stream()
                .flatMap(other -> other.claims(callers::overlaps))
                .mapToLong(Claim::rank)
                .max()
                .orElse(Claim.NONE);
        // A renewal must not put out a token that has shared the identity since an earlier release.
        boolean isRenewal = own.holds(callers) && own.rank(callers) >= highest;
        List<String> ids = new ArrayList<>(own.validCredentials(callers).keySet());
        credentials.stream().filter(id -> !ids.contains(id)).forEach(ids::add);
        return new Claim(
                callers,
                isRenewal ? own.rank(callers) : Math.max(highest, 0) + 1,
                ids,
                client.isEmpty() ? List.of() : own.clientsAfter(callers, client),
                List.of());
    }

    /** The rows that keep these identities with a token after the rows that imply them are gone. */
    public Map<String, byte[]> keep(Rows rows, List<Callers> identities) {
        TokenClaims own = claimsOf(rows);
        return TokenClaims.rowsOf(identities.stream()
                .flatMap(callers -> Stream.ofNullable(own.claims.get(callers)))
                .map(own::withClients));
    }

    /**
     * Refuses a caller who belongs to another token under a policy. A credential's file can be edited, and older credentials were
     * made without their identity, so a token under a policy claims it here at the latest.
     */
    public void check(ClientCall caller, Identity bound, List<Identity> presented) {
        check(
                caller,
                Callers.of(bound),
                (own, governed) -> presented.stream()
                        .map(Callers::of)
                        .filter(callers -> holder(own, governed, callers).isPresent())
                        .findFirst());
    }

    /** The same for a JWT. With a list in a claim, it can be among callers that do not overlap, so their ranks say nothing. */
    public void check(ClientCall caller, Callers bound, List<String> audiences, JwtClaims claims) {
        Identity identity = bound.identity();
        Predicate<Callers> includes = callers ->
                audiences.stream().anyMatch(audience -> callers.includes(identity.issuer(), audience, claims));
        check(
                caller,
                bound,
                (own, governed) -> governed.stream()
                        .flatMap(other -> other.claims(includes))
                        .filter(theirs -> own.claims(includes.and(theirs.callers()::overlaps))
                                .noneMatch(mine -> mine.rank() >= theirs.rank()))
                        .map(Claim::callers)
                        .findFirst());
    }

    private void check(
            ClientCall caller, Callers bound, BiFunction<TokenClaims, List<TokenClaims>, Optional<Callers>> foreign) {
        if (!caller.credential().certificate()) {
            throw caller.refuse("cannot state its own identity");
        }
        Function<Rows, Optional<Registry.Change>> planner = rows -> {
            TokenClaims own = claimsOf(rows);
            List<TokenClaims> governed = registry.others(rows).stream()
                    .filter(Rows::hasPolicy)
                    .map(this::claimsOf)
                    .toList();
            holder(own, governed, bound)
                    .map(held -> bound)
                    .or(() -> foreign.apply(own, governed))
                    .ifPresent(callers -> {
                        throw new Refused("cannot act for " + callers
                                + ", which belongs to another token: see `ferrohsm client identities`");
                    });
            if (own.claims(made -> !made.conditions().isEmpty() && !made.equals(bound))
                    .anyMatch(made ->
                            made.credentials().contains(caller.credential().id()))) {
                throw new Refused("has a credential file with other claims than it was made for: make a new one");
            }
            String client = caller.client().name();
            if (rows.hasPolicy()
                    && own.move(bound, client).isPresent()
                    && rows.administers(GovernedOperation.CREDENTIAL)) {
                throw new Refused("cannot act for " + bound
                        + ", which belongs to another client: make a credential for that identity, with approval");
            }
            if (!rows.hasPolicy() || own.claims.containsKey(bound)) {
                return Optional.empty();
            }
            Claim claim = claim(
                    own,
                    others(rows),
                    bound,
                    client,
                    List.of(caller.credential().id()));
            return Optional.of(new Registry.Change("reserve " + bound, false, claim.row(), claim.encode()));
        };
        try {
            if (registry.read(caller.token(), planner).isPresent()) {
                change(caller.session(), planner);
            }
        } catch (Refused e) {
            throw caller.refuse(String.valueOf(e.getMessage()));
        }
    }

    /** Leaves the transaction, since the refusal is recorded in one of its own. */
    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refused(String why) {
            super(why);
        }
    }

    public List<IdentityInfo> list(UUID token) {
        return registry.read(token, rows -> {
                    TokenClaims own = claimsOf(rows);
                    List<TokenClaims> others = own.claims.isEmpty() ? List.of() : others(rows);
                    return Optional.of(own.claims.values().stream()
                            .map(claim -> info(own, others, claim))
                            .toList());
                })
                .orElse(List.of());
    }

    private IdentityInfo info(TokenClaims own, List<TokenClaims> others, Claim claim) {
        Callers callers = claim.callers();
        List<String> sharedWith = others.stream()
                .filter(other -> other.rank(callers) >= claim.rank() && other.uses(callers))
                .map(other -> registry.label(other.rows))
                .toList();
        return new IdentityInfo(callers.id(), callers.shown(), own.uses(callers), sharedWith);
    }

    public void release(Session session, String id) {
        Clients.requireOfficer(session);
        change(session, rows -> {
            TokenClaims own = claimsOf(rows);
            Claim claim = own.claims.values().stream()
                    .filter(each -> each.callers().id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> Fault.ARGUMENTS_BAD.because(
                            "the token has no identity with that id: see `ferrohsm client identities`"));
            Callers callers = claim.callers();
            if (own.uses(callers)) {
                throw Fault.ACTION_PROHIBITED.because(callers + " is in use: first remove its "
                        + (callers.identity().kind() == Identity.Kind.ISSUER
                                ? "issuer"
                                : "client, or revoke the credential"));
            }
            byte[] row = own.implies(callers)
                    ? new Claim(callers, Claim.NONE, List.of(), List.of(), List.of()).encode()
                    : null;
            return Optional.of(new Registry.Change("let other tokens have " + callers, true, claim.row(), row)
                    .granting(List.of("any client of this token can then take it too")));
        });
    }

    private void change(Session session, Function<Rows, Optional<Registry.Change>> planner) {
        registry.change(session.access().keys(), Gate.requester(session), AuditAction.CLIENT_CHANGE, planner);
    }
}
