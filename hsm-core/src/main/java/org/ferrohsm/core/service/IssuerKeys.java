// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.LeaseKey;
import org.ferrohsm.audit.log.UsageLeases;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.KeyDetails;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Jwk;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * The private keys and HS256 secrets of JWT issuers, which callers hold only sealed under the token key. They are not objects, and
 * policies do not apply to them, so their signatures are recorded here and do not pass {@link Gate}.
 */
public record IssuerKeys(Engines engines, UsageLeases leases) {
    /** A new key. Its kid is the thumbprint of RFC 7638. */
    public record Generated(String kid, byte[] publicKey, byte[] sealed) {}

    /** A key that is ready for {@link #sign}, and good for nothing else. */
    public static final class Opened {
        private final UUID id;
        private final WebSignature algorithm;
        private final PrivateKey key;

        private Opened(UUID id, WebSignature algorithm, PrivateKey key) {
            this.id = id;
            this.algorithm = algorithm;
            this.key = key;
        }

        /** What audit records name as the object. */
        public UUID id() {
            return id;
        }
    }

    public Generated generate(Session session, WebSignature algorithm) {
        KeyPair pair = algorithm.generate(engines);
        byte[] publicKey = pair.getPublic().getEncoded();
        String members = Jwk.members(publicKey).entrySet().stream()
                .map(member -> "\"" + member.getKey() + "\":\"" + member.getValue() + "\"")
                .collect(Collectors.joining(",", "{", "}"));
        String kid = Jwk.base64(HostJce.sha256().digest(members.getBytes(StandardCharsets.US_ASCII)));
        return new Generated(
                kid, publicKey, seal(session, kid, pair.getPrivate().getEncoded()));
    }

    /** Seals a secret, and wipes it. */
    public byte[] seal(Session session, String kid, byte[] secret) {
        return rows(session).seal(PrivateRows.ISSUER_KEY + kid, secret);
    }

    /** Opens a private key, unless it still waits for a backup. */
    public Opened open(Session session, UUID id, String kid, WebSignature algorithm, byte[] sealed) {
        session.access().saving().requireUsable(id);
        try (SecretBytes pkcs8 = unseal(session, kid, sealed)) {
            return new Opened(id, algorithm, pkcs8.use(bytes -> algorithm.open(engines, bytes)));
        }
    }

    /** Signs, and records the use under the issuer's name. */
    public byte[] sign(Session session, String issuer, Opened key, byte[] message) {
        TokenAccess access = session.access();
        byte[] signature = key.algorithm.sign(engines, key.key, message);
        LeaseKey use = new LeaseKey(
                access.actor(),
                session.handle(),
                access.token(),
                key.id,
                1,
                AuditAction.SIGN,
                key.algorithm.mechanism());
        leases.acquire(use, () -> new KeyDetails("issuer:" + issuer, "")).used();
        return signature;
    }

    /** Whether {@code mac} is the HS256 of a message under a sealed secret. */
    public boolean hasMac(Session session, String kid, byte[] sealed, byte[] message, byte[] mac) {
        try (SecretBytes secret = unseal(session, kid, sealed)) {
            return MessageDigest.isEqual(HmacSha256.of(secret, message), mac);
        }
    }

    private SecretBytes unseal(Session session, String kid, byte[] sealed) {
        return rows(session).openKey(PrivateRows.ISSUER_KEY + kid, sealed);
    }

    private PrivateRows rows(Session session) {
        return new PrivateRows(session.access().keys(), engines.random());
    }
}
