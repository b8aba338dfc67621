// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.IssuerOperations.CheckedJwt;
import org.ferrohsm.core.admin.IssuerOperations.JwtVerdict;
import org.ferrohsm.core.admin.IssuerOperations.KeyState;
import org.ferrohsm.core.attribute.DerSignature;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.service.IssuerKeys;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.WebSignature;

/** Verifies the JWTs of a token's issuers, and counts checked JWTs in the audit log for {@code issuer report}. */
public record JwtVerifier(IssuerDirectory directory, IssuerKeys keys, AuditLog audit, Engines engines, Clock clock) {
    private static final int ES256_BYTES = 64;

    public CheckedJwt verify(ClientCall caller, String name, String text, Optional<String> audience) {
        caller.require(Right.INTROSPECT);
        Issuer issuer = directory.find(caller.token(), name).orElseThrow(IssuerDirectory::unknown);
        CheckedJwt result = CompactJwt.parse(text)
                .filter(jwt -> !jwt.header().containsKey("crit"))
                .map(jwt -> check(
                        caller,
                        issuer,
                        jwt,
                        audience.orElse(issuer.settings().audiences().get(0))))
                .orElse(new CheckedJwt(JwtVerdict.MALFORMED, ""));
        return count(caller, caller.session().access().actor(), name, result);
    }

    /** Counts a JWT that the service has checked as a credential. A refused one is not attributed to the client that it claims to be. */
    public CheckedJwt recordLogin(ClientCall caller, String issuer, CheckedJwt jwt) {
        if (!caller.credential().certificate()) {
            throw caller.refuse("cannot record JWTs with an API token");
        }
        Actor client = caller.session().access().actor();
        return count(
                caller,
                jwt.verdict() == JwtVerdict.VALID ? client : new Actor(client.account(), client.pid(), "", "serve"),
                issuer,
                jwt);
    }

    private CheckedJwt count(ClientCall caller, Actor actor, String issuer, CheckedJwt jwt) {
        AuditEvent.Builder event = AuditEvent.of(AuditAction.JWT_CHECK)
                .actor(actor)
                .token(caller.token())
                .detail("issuer", issuer)
                .detail("kid", jwt.kid())
                .detail("verdict", jwt.verdict().toString());
        audit.refusals()
                .record((jwt.verdict() == JwtVerdict.VALID ? event : event.failed(Fault.SIGNATURE_INVALID)).build());
        return jwt;
    }

    /** Each key has one algorithm, so a public key is never used as an HMAC secret. Old HS256 tokens rarely have a kid. */
    private CheckedJwt check(ClientCall caller, Issuer issuer, CompactJwt jwt, String audience) {
        boolean legacy = "HS256".equals(jwt.header().get("alg"));
        if (!legacy && !issuer.algorithm().name().equals(jwt.header().get("alg"))) {
            return new CheckedJwt(JwtVerdict.WRONG_ALGORITHM, "");
        }
        List<IssuerKey> candidates = issuer.valid(directory.now(issuer))
                .filter(key -> key.state() == KeyState.LEGACY
                        ? legacy
                        : !legacy && key.kid().equals(jwt.header().get("kid")))
                .toList();
        return candidates.stream()
                .filter(key -> legacy ? hasMac(caller, key, jwt) : isSigned(issuer.algorithm(), key, jwt))
                .findFirst()
                .map(key -> new CheckedJwt(judge(jwt.claims(), issuer.settings().url(), audience, legacy), key.kid()))
                .orElse(new CheckedJwt(candidates.isEmpty() ? JwtVerdict.UNKNOWN_KEY : JwtVerdict.BAD_SIGNATURE, ""));
    }

    private boolean hasMac(ClientCall caller, IssuerKey key, CompactJwt jwt) {
        return keys.hasMac(caller.session(), key.kid(), key.sealed(), jwt.signed(), jwt.signature());
    }

    private boolean isSigned(WebSignature algorithm, IssuerKey key, CompactJwt jwt) {
        boolean ecdsa = algorithm == WebSignature.ES256;
        return (!ecdsa || jwt.signature().length == ES256_BYTES)
                && algorithm.verifies(
                        engines,
                        key.publicKey(),
                        jwt.signed(),
                        ecdsa ? DerSignature.toDer(jwt.signature()) : jwt.signature());
    }

    /** Legacy tokens are older than the issuer, so they have another iss, and perhaps no aud. */
    private JwtVerdict judge(Map<String, Object> claims, String issuer, String audience, boolean legacy) {
        if (!(claims.get("exp") instanceof Double expires)
                || !(claims.getOrDefault("nbf", 0.0) instanceof Double begins)) {
            return JwtVerdict.MALFORMED;
        }
        if (!legacy && !issuer.equals(claims.get("iss"))) {
            return JwtVerdict.WRONG_ISSUER;
        }
        Object meant = claims.getOrDefault("aud", legacy ? audience : List.of());
        if (!(meant instanceof List<?> several ? several.contains(audience) : meant.equals(audience))) {
            return JwtVerdict.WRONG_AUDIENCE;
        }
        long now = clock.instant().getEpochSecond();
        if (expires.longValue() <= now - Timetable.CLOCK_SKEW) {
            return JwtVerdict.EXPIRED;
        }
        return begins.longValue() > now + Timetable.CLOCK_SKEW ? JwtVerdict.NOT_YET_VALID : JwtVerdict.VALID;
    }
}
