// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What a CA has issued and revoked, and its revocation lists (docs/spec/revocation.md). A {@code key} is the CKA_UNIQUE_ID of the
 * CA's private key, and needs a user's login. Serial numbers are in hexadecimal, and times in milliseconds since 1970.
 */
public interface AuthorityOperations {
    /** The most entries of a list, so that one in PEM stays below the 1 MiB that the command reads. */
    int MAX_ENTRIES = 10_000;

    /** The reasons of RFC 5280 section 5.3.1, without those for holds. */
    enum RevocationReason {
        UNSPECIFIED(0),
        KEY_COMPROMISE(1),
        CA_COMPROMISE(2),
        AFFILIATION_CHANGED(3),
        SUPERSEDED(4),
        CESSATION_OF_OPERATION(5),
        PRIVILEGE_WITHDRAWN(9),
        AA_COMPROMISE(10);

        private final int code;

        RevocationReason(int code) {
            this.code = code;
        }

        public static Optional<RevocationReason> of(long code) {
            return Stream.of(values()).filter(reason -> reason.code == code).findFirst();
        }

        public int code() {
            return code;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The hash with which an RSA or EC key signs a list. Other keys have their own. */
    enum ListHash {
        SHA256,
        SHA384,
        SHA512
    }

    /** {@code listed} says whether the CA has signed a list with it. */
    record Revocation(long time, RevocationReason reason, boolean listed) {}

    /** A certificate. One that is known only from a list has no subject and no end. */
    record Issued(String serialNumber, String subject, Optional<Long> notAfter, Optional<Revocation> revocation) {}

    /** Some certificates, oldest first, and where to continue. */
    record IssuedPage(List<Issued> certificates, Optional<Long> next) {}

    /** A signed list. Its number is decimal. */
    record ListInfo(String number, long thisUpdate, long nextUpdate, long entries) {}

    /**
     * One version of a CA's key.
     *
     * @param id names its list; it depends only on the public key
     * @param validUntil when the last of its recorded certificates ends; 0 if there is none
     * @param isNamed whether one of them has the URL of a list
     * @param unlisted how many revocations the newest list lacks
     */
    record AuthorityStatus(
            String id, String subject, long validUntil, boolean isNamed, long unlisted, Optional<ListInfo> list) {}

    /** Records a certificate in DER, if this key has signed it. Doing so again changes nothing, nor does a root's own. */
    Issued register(long session, UUID key, byte[] certificate);

    /** The first page is that from 0. */
    IssuedPage issued(long session, UUID key, long from);

    /** Revokes a recorded certificate, without approval. Returns it as it was before: an earlier revocation stays as it is. */
    Issued revoke(long session, UUID key, String serialNumber, RevocationReason reason);

    /** Takes back a revocation that is in no list yet. Under a policy, its administration must approve. */
    Issued unrevoke(long session, UUID key, String serialNumber);

    /** Takes over the entries and the number of a list that this key has signed. Returns how many revocations were missing. */
    long merge(long session, UUID key, byte[] list);

    /**
     * Lets later lists omit the revoked certificates that ended before a time, if the published list is later than their end. They stay
     * recorded. Under a policy, its administration must approve. Returns how many they are.
     */
    long omitEnded(long session, UUID key, long before);

    /** The TBSCertList with every revocation that is not omitted. It is {@code earlier}, if that still fits, so that its approval does too. */
    byte[] prepare(long session, UUID key, long days, ListHash hash, Optional<byte[]> earlier);

    /**
     * Signs what {@link #prepare} gave, as a use of the key, and publishes it. Returns the list in DER.
     *
     * @throws org.ferrohsm.core.fault.HsmException OPERATION_ACTIVE if it is not what the token would prepare now
     */
    byte[] sign(long session, UUID key, byte[] unsigned);

    AuthorityStatus status(long session, UUID key);

    /** Returns the token's CAs that verifiers may still need a list of, for a client with the right {@code monitor}. */
    List<AuthorityStatus> monitor(String credential);

    /** The newest list with this id in DER, in whichever token it is. */
    Optional<byte[]> published(String id);
}
