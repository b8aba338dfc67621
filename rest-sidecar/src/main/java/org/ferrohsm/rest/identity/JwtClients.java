// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.identity;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.IssuerOperations.CheckedJwt;
import org.ferrohsm.core.admin.IssuerOperations.JwtVerdict;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.admin.JwtClaims;
import org.ferrohsm.core.admin.JwtConditions;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.rest.http.Causes;
import org.ferrohsm.rest.http.Principal;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Sha256;
import org.ferrohsm.rest.watch.Log;

/** The credentials that the service keeps for callers with a JWT from an identity provider. */
public final class JwtClients {
    private static final int MAX_REMEMBERED = 10_000;
    private static final long REMEMBER = TimeUnit.MINUTES.toNanos(1);

    private record Accepted(AcceptedToken token, long at) {}

    private record Loaded(
            List<JwtBinding> bindings, Map<KeySet.Source, KeySet> keySets, Map<ByteBuffer, Accepted> accepted) {}

    private final Path folder;
    private final IssuerOperations issuers;
    private final OwnIssuers own;
    private final CallerChecks callers;
    private final Proxies proxies;
    private final Log log;
    private final Clock clock;
    private final LongSupplier nanos;
    private volatile Loaded loaded = new Loaded(List.of(), Map.of(), Map.of());

    public JwtClients(
            Path folder,
            IssuerOperations issuers,
            CallerChecks callers,
            Proxies proxies,
            Log log,
            Clock clock,
            LongSupplier nanos) {
        this.folder = folder;
        this.issuers = issuers;
        this.own = new OwnIssuers(issuers);
        this.callers = callers;
        this.proxies = proxies;
        this.log = log;
        this.clock = clock;
        this.nanos = nanos;
    }

    /** Reads the folder again, and starts fetching the key sets that are due. */
    public void reload() {
        List<JwtBinding> bindings = read();
        if (!bindings.equals(loaded.bindings)) {
            Map<KeySet.Source, KeySet> keySets = new HashMap<>();
            bindings.forEach(binding -> keySets.computeIfAbsent(
                    binding.source(),
                    source -> loaded.keySets.getOrDefault(source, new KeySet(source, proxies, log, nanos))));
            loaded = new Loaded(bindings, keySets, new ConcurrentHashMap<>());
        }
        loaded.keySets.values().forEach(KeySet::refresh);
    }

    private List<JwtBinding> read() {
        try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(".jwt"))
                    .sorted()
                    .flatMap(this::read)
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            log.say("no JWT is accepted: " + Causes.of(e));
            return List.of();
        }
    }

    private Stream<JwtBinding> read(Path file) {
        try {
            return Stream.of(JwtBinding.parse(Files.readAllBytes(file)));
        } catch (IOException | Problem e) {
            log.say("ignoring " + file + ": " + Causes.of(e));
            return Stream.empty();
        }
    }

    /** The caller with a JWT or a login token. Its signature is checked once a minute; {@code beforeParsing} is then told its length. */
    Principal caller(String text, IntConsumer beforeParsing) {
        Loaded now = loaded;
        ByteBuffer digest = ByteBuffer.wrap(Sha256.of(text));
        Accepted known = now.accepted.get(digest);
        if (known != null && nanos.getAsLong() - known.at < REMEMBER && isCurrent(known.token)) {
            return known.token.caller();
        }
        beforeParsing.accept(text.length());
        AcceptedToken token = text.startsWith(LoginToken.PREFIX)
                ? LoginToken.open(text, now.bindings)
                        .filter(this::isCurrent)
                        .orElseThrow(() -> Problem.unauthenticated(
                                "login-token", "the token is invalid or has expired: log in again"))
                : verify(now, text, "");
        if (now.accepted.size() >= MAX_REMEMBERED) {
            now.accepted.clear();
        }
        now.accepted.put(digest, new Accepted(token, nanos.getAsLong()));
        return token.caller();
    }

    /** The caller with a JWT. Unless it is empty, {@code client} says which client the token is for. */
    public Principal login(String jwt, String client) {
        return verify(loaded, jwt, client).caller();
    }

    private boolean isCurrent(AcceptedToken token) {
        return token.until().isAfter(clock.instant()) && !own.hasWithdrawn(token.binding(), token.kid());
    }

    private AcceptedToken verify(Loaded now, String text, String client) {
        JWT jwt;
        JWTClaimsSet claims;
        try {
            jwt = JWTParser.parse(text);
            claims = Objects.requireNonNull(jwt.getJWTClaimsSet());
        } catch (ParseException | RuntimeException e) {
            throw refusal(JwtVerdict.MALFORMED);
        }
        List<JwtBinding> ofIssuer = now.bindings.stream()
                .filter(each -> each.source().issuer().equals(claims.getIssuer()))
                .toList();
        JwtClaims values = JwtClaims.of(claims.getClaims());
        List<JwtBinding> claimed = ofIssuer.stream()
                .filter(each -> claims.getAudience().contains(each.audience())
                        && each.conditions().mismatches(values).isEmpty()
                        && (client.isEmpty() || client.equals(each.client())))
                .toList();
        // A token that fits no client is checked against the closest, so that its refusal has a reason and a record.
        JwtBinding binding = claimed.stream()
                .findFirst()
                .or(() -> ofIssuer.stream()
                        .min(Comparator.comparing(
                                        (JwtBinding each) -> !client.isEmpty() && !client.equals(each.client()))
                                .thenComparingInt(each ->
                                        each.conditions().mismatches(values).size())
                                .thenComparing(each -> !claims.getAudience().contains(each.audience()))))
                .orElseThrow(() -> refusal(JwtVerdict.WRONG_ISSUER));
        CheckedJwt result =
                binding.check(jwt, claims, Objects.requireNonNull(now.keySets.get(binding.source())), clock.instant());
        if (result.verdict() == JwtVerdict.VALID) {
            result = new CheckedJwt(
                    claimed.size() == 1
                            ? own.judge(binding, (SignedJWT) jwt, claims, result.kid())
                            : JwtVerdict.WRONG_SUBJECT,
                    result.kid());
        }
        if (result.verdict() == JwtVerdict.VALID) {
            callers.require(issuers, binding, claims);
        }
        issuers.recordCheck(binding.secret(), binding.source().issuer(), result);
        if (result.verdict() == JwtVerdict.WRONG_SUBJECT || result.verdict() == JwtVerdict.WRONG_AUDIENCE) {
            // These verdicts come after the signature, so the claims are the issuer's words.
            log.sayRarely("refused a JWT that " + claims.getIssuer() + " has signed (" + result.verdict()
                    + "): it has sub " + claims.getSubject() + " and aud " + claims.getAudience()
                    + binding.conditions().mismatches(values).stream()
                            .filter(claim -> !claim.equals("sub"))
                            .map(claim -> ", " + claim + " " + values.get(claim))
                            .collect(Collectors.joining()));
        }
        if (result.verdict() == JwtVerdict.WRONG_SUBJECT
                && !binding.conditions().mismatches(values).isEmpty()) {
            throw mismatch(binding.conditions(), values);
        }
        if (result.verdict() != JwtVerdict.VALID) {
            throw refusal(result.verdict());
        }
        return new AcceptedToken(
                binding,
                Optional.of(result.kid()),
                claims.getExpirationTime().toInstant().plusSeconds(JwtBinding.SKEW_SECONDS),
                // In a JWT of our own issuers, the caller has chosen the other claims.
                own.hasIssued(binding, (SignedJWT) jwt) ? "" : origin(claims));
    }

    private static String origin(JWTClaimsSet claims) {
        return JobClaims.origin(claims).map(JobOrigin::text).orElse("");
    }

    /** Anybody can get a signed JWT from a public forge, so this names the claim, and only the service's log has values. */
    private static Problem mismatch(JwtConditions conditions, JwtClaims claims) {
        List<String> wrong = conditions.mismatches(claims);
        String claim = wrong.get(0);

        return Problem.unauthenticated(
                claim.equals("sub") ? "jwt-wrong-subject" : "jwt-wrong-claim",
                "no client accepts the JWT: its " + (claim.equals("sub") ? "subject, the claim sub," : "claim " + claim)
                        + (claims.get(claim).isEmpty() ? " is missing" : " does not match")
                        + (wrong.size() > 1
                                ? ", and it also differs in " + String.join(", ", wrong.subList(1, wrong.size()))
                                : "")
                        + ": see `ferrohsm client identities`");
    }

    private static Problem refusal(JwtVerdict verdict) {
        return Problem.unauthenticated(
                "jwt-" + verdict,
                switch (verdict) {
                    case MALFORMED, VALID -> "the JWT is malformed, or has no exp";
                    case WRONG_ALGORITHM -> "the JWT's algorithm is not accepted for its issuer";
                    case UNKNOWN_KEY -> "the JWT's key is not in its issuer's key set";
                    case BAD_SIGNATURE -> "the JWT's signature is invalid";
                    case WRONG_ISSUER -> "no client uses the JWT's issuer: see `ferrohsm client jwt`";
                    case WRONG_AUDIENCE -> "the JWT is for another audience";
                    case WRONG_SUBJECT ->
                        "the JWT's subject does not identify exactly one client: see `ferrohsm client jwt`";
                    case EXPIRED -> "the JWT has expired";
                    case NOT_YET_VALID -> "the JWT is not valid yet: check the clocks";
                });
    }

    public Stream<OutsideIdentity> identities() {
        return loaded.bindings.stream()
                .map(each -> new OutsideIdentity(
                        OutsideIdentity.idOf(each.secret()),
                        each.conditions().toString(),
                        Optional.of(each.source().issuer()),
                        Optional.of(each.audience())));
    }
}
