// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** JWT issuers (docs/spec/service.md). Durations are in seconds, and times in milliseconds since 1970. */
public interface IssuerOperations {
    /**
     * An issuer's rules.
     *
     * @param algorithm ES256, EdDSA or RS256
     * @param cacheFor how long verifiers may cache the key set
     */
    record IssuerSettings(
            String name,
            String url,
            String algorithm,
            List<String> audiences,
            long maxLifetime,
            long rotateAfter,
            long cacheFor) {}

    /** The stages in the life of an issuer's key. */
    enum KeyState {
        NEXT,
        ACTIVE,
        RETIRED,
        /** An imported HS256 secret, which only verifies. It has no public key and is not in the key set. */
        LEGACY
    }

    /** A key of the key set, as a SubjectPublicKeyInfo. Its state is due to end at {@code until}. */
    record PublishedKey(String kid, KeyState state, byte[] publicKey, long since, long until) {}

    /** What is public about an issuer. The active key comes first. */
    record IssuerInfo(IssuerSettings settings, List<PublishedKey> keys) {}

    /**
     * A JWT that a client asks for.
     *
     * @param claims a JSON object with further claims
     * @param nextKey whether the next key signs it, to test verifiers before a rotation
     */
    record JwtRequest(
            Optional<String> subject,
            Optional<String> audience,
            Optional<Long> lifetime,
            String claims,
            boolean nextKey) {}

    /** A signed JWT. */
    record IssuedJwt(String token, String kid, long lifetime) {}

    /** The result of checking a JWT. */
    enum JwtVerdict {
        VALID,
        MALFORMED,
        WRONG_ALGORITHM,
        UNKNOWN_KEY,
        BAD_SIGNATURE,
        WRONG_ISSUER,
        WRONG_AUDIENCE,
        WRONG_SUBJECT,
        EXPIRED,
        NOT_YET_VALID;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A checked JWT. {@code kid} is empty unless it names a known key. */
    record CheckedJwt(JwtVerdict verdict, String kid) {}

    List<IssuerInfo> list(long session);

    /** The issuer with this name or URL, in whichever token it is. */
    Optional<IssuerInfo> find(String name);

    /** For the SO. Approving an issuer also approves its rotations. */
    void create(long session, IssuerSettings settings);

    /** For the SO: replaces the audiences. */
    void setAudiences(long session, String name, List<String> audiences);

    /** For the SO: publishes a key of the system that this issuer replaces, as a retired key. */
    void importKey(long session, String name, String kid, byte[] publicKey, long keepFor);

    /** For the SO: rotates early, provided that verifiers have had time to fetch the next key. */
    void rotate(long session, String name);

    /** For the SO: withdraws the active key, or all keys, without waiting for approval. */
    void revoke(long session, String name, boolean all);

    /** For the SO. */
    void remove(long session, String name);

    /** Signs a JWT for the client that {@code credential} belongs to. */
    IssuedJwt issue(String credential, String name, JwtRequest order);

    /** For the SO: lets {@link #verify} accept tokens with the HS256 secret that this issuer replaces. */
    void importSecret(long session, String name, String kid, byte[] secret, long keepFor);

    /** Checks a JWT for {@code audience}, or for the issuer's first, and counts it in the audit log. */
    CheckedJwt verify(String credential, String name, String jwt, Optional<String> audience);

    /** Counts a JWT that a caller presented to the service. {@code credential} is one that the service keeps for that issuer. */
    void recordCheck(String credential, String issuer, CheckedJwt jwt);

    /**
     * Fails if a change has made this credential for another identity, and where {@link ClientOperations#checkCaller} would.
     *
     * @param conditions those in the credential's file, as {@link JwtConditions} has them
     * @param audiences those of the caller's JWT
     * @param claims its other claims, as {@link JwtClaims} has them
     */
    void checkJwtCaller(
            String credential,
            ChangeOperations.JwtIdentity identity,
            List<String> conditions,
            List<String> audiences,
            List<String> claims);
}
