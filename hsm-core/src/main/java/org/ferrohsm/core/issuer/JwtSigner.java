// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.IssuerOperations.IssuedJwt;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.admin.IssuerOperations.JwtRequest;
import org.ferrohsm.core.attribute.DerSignature;
import org.ferrohsm.core.service.IssuerKeys;
import org.ferrohsm.core.text.Glob;
import org.ferrohsm.core.text.Jwk;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.engine.WebSignature;

/** Signs the JWTs that an issuer's rules and a client's rights allow, and rotates the key first if that is due. */
public final class JwtSigner {
    private static final long DEFAULT_LIFETIME = 300;
    private static final int P256_WIDTH = 32;

    private static final class OpenedKeys {
        final Map<String, IssuerKeys.Opened> byIssuer = new ConcurrentHashMap<>();
    }

    private final Issuers issuers;
    private final IssuerDirectory directory;
    private final IssuerKeys keys;
    private final SecureRandom random;
    private final Clock clock;

    public JwtSigner(Issuers issuers, IssuerDirectory directory, IssuerKeys keys, SecureRandom random, Clock clock) {
        this.issuers = issuers;
        this.directory = directory;
        this.keys = keys;
        this.random = random;
        this.clock = clock;
    }

    public IssuedJwt issue(ClientCall caller, String name, JwtRequest order) {
        if (!caller.client().issuers().contains(name)) {
            throw caller.refuse("cannot use that issuer");
        }
        Issuer issuer = directory.find(caller.token(), name).orElseThrow(IssuerDirectory::unknown);

        issuers.hold().requireIssuers(caller.token());
        // The active key goes on until a place of backup.to has the next one, and while changes wait.
        if (issuer.active().isDue(directory.now(issuer))
                && issuers.hold().isNone()
                && !caller.session().access().saving().isWaiting(issuer.next().id())) {
            issuers.rotate(caller.session(), issuer);
            issuer = directory.find(caller.token(), name).orElseThrow(IssuerDirectory::unknown);
        }
        Claims claims = claims(caller, issuer.settings(), order);
        IssuerKey key = order.nextKey() ? issuer.next() : issuer.active();
        String header = "{\"alg\":\"" + issuer.algorithm() + "\",\"typ\":\"JWT\",\"kid\":\"" + key.kid() + "\"}";
        String signed =
                Jwk.base64(header.getBytes(StandardCharsets.US_ASCII)) + "." + Jwk.base64(claims.with(order.claims()));
        return new IssuedJwt(
                signed + "." + Jwk.base64(sign(caller, issuer, key, signed)), key.kid(), claims.lifetime());
    }

    private Claims claims(ClientCall caller, IssuerSettings settings, JwtRequest order) {
        Client client = caller.client();
        String subject = order.subject().orElse(client.name());
        if (!subject.equals(client.name()) && !Glob.matchesAny(client.subjects(), subject)) {
            throw caller.refuse("cannot get tokens for that subject");
        }
        String audience = order.audience().orElse(settings.audiences().get(0));
        if (!settings.audiences().contains(audience)) {
            throw caller.refuse("can only get tokens for the audiences " + String.join(", ", settings.audiences()));
        }
        long lifetime = order.lifetime().orElse(Math.min(DEFAULT_LIFETIME, settings.maxLifetime()));
        if (lifetime < 1 || lifetime > settings.maxLifetime()) {
            throw caller.refuse("can only get tokens with a lifetime of 1 to " + settings.maxLifetime() + " seconds");
        }
        return new Claims(
                settings.url(),
                subject,
                audience,
                client.name(),
                Identities.next(random),
                clock.instant().getEpochSecond(),
                lifetime);
    }

    private byte[] sign(ClientCall caller, Issuer issuer, IssuerKey key, String text) {
        WebSignature algorithm = issuer.algorithm();
        String name = issuer.settings().name();
        Map<String, IssuerKeys.Opened> cache = caller.cache(OpenedKeys.class, OpenedKeys::new).byIssuer;
        IssuerKeys.Opened opened = cache.get(name);
        if (opened == null || !opened.id().equals(key.id())) {
            opened = keys.open(caller.session(), key.id(), key.kid(), algorithm, key.sealed());
            cache.put(name, opened);
        }
        byte[] signature = keys.sign(caller.session(), name, opened, text.getBytes(StandardCharsets.US_ASCII));
        return algorithm == WebSignature.ES256
                ? DerSignature.toHalves(signature, P256_WIDTH).orElseThrow()
                : signature;
    }
}
