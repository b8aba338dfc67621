// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * What a primary key adds to an OpenPGP certificate (docs/spec/signed-files.md). Times are in seconds since 1970, and subkeys are named
 * by their fingerprints.
 */
public sealed interface OpenPgpChange {
    /** The expiry of a key that does not expire. */
    long NEVER = 0;

    /** The last time that OpenPGP can express. */
    long LATEST = 0xffff_ffffL;

    /** Why a key is revoked. Only {@link #COMPROMISED} tells verifiers to distrust what it has signed before. */
    enum Cause {
        COMPROMISED,
        SUPERSEDED,
        RETIRED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Replaces self-signatures that have SHA-1, and sets the expiry if there is one.
     *
     * @param subkeys those that get the expiry although they are not in the token
     */
    record Renew(Optional<Long> expires, List<String> subkeys) implements OpenPgpChange {}

    record AddUserId(String userId) implements OpenPgpChange {}

    record RevokeUserId(String userId) implements OpenPgpChange {}

    /** Makes a version of a key in the token a subkey for signing. */
    record AddSubkey(UUID version, long expires) implements OpenPgpChange {}

    record RevokeSubkey(String fingerprint, Cause cause) implements OpenPgpChange {}

    record RevokeKey(Cause cause) implements OpenPgpChange {}

    /** Certifies the user IDs of another certificate. The result is that certificate. */
    record CertifySuccessor(byte[] certificate) implements OpenPgpChange {}
}
