// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.identity;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.Identity;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Principal;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Sha256;

/**
 * Finds a request's credential and applies its client's limits. The daemon checks the credential again in every call;
 * what is remembered here only says whose limit applies.
 */
public final class Authenticator {
    private static final String BEARER = "Bearer ";
    private static final int MAX_REMEMBERED = 10_000;

    private final ServiceOperations service;
    private final CertificateClients certificates;
    private final JwtClients jwts;
    private final Supplier<ClientLimits> newLimit;
    private final Map<String, ClientLimits> byClient = new ConcurrentHashMap<>();
    private final Map<ByteBuffer, ClientLimits> byCredential = new ConcurrentHashMap<>();

    public Authenticator(
            ServiceOperations service,
            CertificateClients certificates,
            JwtClients jwts,
            int rate,
            int concurrency,
            LongSupplier nanos) {
        this.jwts = jwts;
        this.service = service;
        this.certificates = certificates;
        this.newLimit = () -> new ClientLimits(rate, concurrency, nanos);
    }

    public Reply authenticated(Exchange exchange, Function<Exchange, Reply> handler) {
        Principal caller = caller(exchange);
        String credential = caller.credential();
        ByteBuffer digest = ByteBuffer.wrap(Sha256.of(credential));
        ClientLimits limit = byCredential.get(digest);
        if (limit == null) {
            Identity identity = service.identify(credential);
            limit = byClient.computeIfAbsent(
                    identity.slot() + " " + identity.client().name(), name -> newLimit.get());
            if (byCredential.size() >= MAX_REMEMBERED) {
                byCredential.clear();
            }
            byCredential.put(digest, limit);
        }
        limit.enter();
        exchange.whenAnswered(limit::leave);
        exchange.authenticated(caller, limit::charge);
        try {
            return handler.apply(exchange);
        } catch (HsmException | Problem e) {
            // Otherwise a revoked credential could go on using up its client's limit.
            byCredential.remove(digest);
            throw e;
        }
    }

    /** The tokens in a request's headers. An authenticated request has one, or a certificate. */
    public static List<String> tokens(Exchange exchange) {
        List<String> tokens = new ArrayList<>(exchange.headers("X-Vault-Token"));
        exchange.headers("Authorization")
                .forEach(value -> tokens.add(
                        value.regionMatches(true, 0, BEARER, 0, BEARER.length())
                                ? value.substring(BEARER.length()).strip()
                                : ""));
        tokens.remove(LoginToken.FOR_CERTIFICATE);
        return tokens;
    }

    private Principal caller(Exchange exchange) {
        List<String> tokens = tokens(exchange);
        List<X509Certificate> chain = exchange.certificates();
        if (tokens.size() > (chain.isEmpty() ? 1 : 0)) {
            throw Problem.invalid("the request has more than one credential");
        }
        if (!chain.isEmpty()) {
            return certificates.caller(exchange);
        }
        String token = tokens.isEmpty() ? "" : tokens.get(0);
        // After a space, the daemon would expect a trace.
        if (token.startsWith("fhsm_") && !token.contains(" ")) {
            return new Principal(token, Optional.empty());
        }
        if (token.contains(".")) {
            return jwts.caller(token);
        }
        throw Problem.unauthenticated(
                "missing", "send an API token from `ferrohsm client token`, or a JWT, as Authorization: Bearer");
    }
}
