// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;

/**
 * What the HTTP service does for its clients (docs/spec/service.md). Each call carries the client's credential, which selects
 * the token. The daemon checks the credential and the client's rights, so the service needs no login of its own. Times are in
 * milliseconds since 1970.
 */
public interface ServiceOperations {
    /** Whose credential it is. */
    record Identity(long slot, String token, Client client, CredentialInfo credential) {}

    /** One version of a key. {@code publicKey} is a SubjectPublicKeyInfo, and empty for a secret key. */
    record KeyVersion(long number, UUID id, Optional<Long> created, byte[] publicKey) {}

    /** The keys with one label, oldest first. The other fields describe the newest. */
    record KeyInfo(
            String label, String type, boolean signs, boolean decrypts, List<String> tags, List<KeyVersion> versions) {}

    /** Some keys, and where to continue. A page can be empty and still have a successor. */
    record KeyPage(List<KeyInfo> keys, Optional<Long> next) {}

    /**
     * One use of a key.
     *
     * @param operation SIGN, VERIFY, ENCRYPT, DECRYPT, REWRAP or DESTROY
     * @param version 0 for the newest
     * @param algorithm empty for the key's default
     * @param extra the signature to verify, or the associated data of a cipher
     * @param prehashed whether {@code data} is a digest
     * @param der whether an ECDSA signature is DER; otherwise it is r and s
     */
    record KeyCall(
            Right operation,
            String key,
            long version,
            String algorithm,
            byte[] data,
            byte[] extra,
            boolean prehashed,
            boolean der) {
        /** A call that is not about a signature. */
        public static KeyCall of(Right operation, String key, long version, byte[] data, byte[] associated) {
            return new KeyCall(operation, key, version, "", data, associated, false, false);
        }
    }

    /** A call that waits for the approval of a request. */
    record Waiting(UUID call, UUID request) {}

    /** The result of a call, unless it is {@code waiting}. For VERIFY, {@code data} is the byte 1 or 0. */
    record CallResult(Right operation, long version, String algorithm, byte[] data, Optional<Waiting> waiting) {}

    /** A vote on record; {@code encoded} is what its signature covers, and the signature. */
    record CastVote(String approver, String verdict, long time, byte[] encoded) {}

    /** A passkey that can vote on a request. */
    record VotingPasskey(String person, String origin, byte[] id) {}

    /** An approval request (docs/spec/approval.md). Texts that do not apply are empty. */
    record RequestInfo(
            UUID id,
            String state,
            String operation,
            String key,
            String mechanism,
            String requester,
            String description,
            String purpose,
            String quorum,
            long uses,
            long opened,
            long until,
            String reason,
            Optional<byte[]> dataDigest,
            byte[] digest,
            byte[] encoded,
            List<CastVote> votes,
            List<VotingPasskey> passkeys) {}

    /** A WebAuthn assertion that casts a vote; {@code verdict} is approve, deny or revoke. */
    record PasskeyVote(
            String verdict, long time, byte[] id, byte[] authenticatorData, byte[] clientData, byte[] signature) {}

    /** A named value of an audit record. */
    record RecordDetail(String name, String value) {}

    /** An audit record, for display. Only an export can be verified. */
    record RecordInfo(long seq, long time, String operation, String result, String actor, List<RecordDetail> details) {}

    /** Some records, newest first, and where to continue. */
    record RecordPage(List<RecordInfo> records, Optional<Long> next) {}

    /** Figures for monitoring. All but {@code auditRecords} are about the client's token. */
    record TokenStatus(
            long auditRecords,
            long pendingRequests,
            Optional<Long> oldestPending,
            Optional<Long> nextExpiry,
            List<IssuerInfo> issuers) {}

    /** Where a traced request is in the audit log. */
    record TraceRecord(UUID log, long seq) {}

    /** Fails unless the store can be read, no anchor has stopped it, and a test key signs and verifies. */
    void checkReady();

    Identity identify(String credential);

    /** The client's keys whose label, type or tags contain {@code search}. */
    KeyPage keys(String credential, String search, long from, long limit);

    KeyInfo key(String credential, String label);

    /** Generates a key. If neither {@code signs} nor {@code decrypts} is set, the type decides. */
    KeyInfo createKey(String credential, String label, String type, boolean signs, boolean decrypts, List<String> tags);

    /** Adds a version with the same type, uses and tags. */
    KeyInfo rotateKey(String credential, String label);

    /**
     * Uses a key.
     *
     * @param mayAsk whether the call may open an approval request; otherwise such a call fails
     * @param purpose what the client says it is doing, for approvers
     */
    CallResult perform(String credential, KeyCall call, boolean mayAsk, String purpose);

    /** Carries out a waiting call once it is approved, and repeats its result for an hour. */
    CallResult result(String credential, UUID call);

    /** The open requests that the client may see, oldest first. */
    List<RequestInfo> requests(String credential);

    RequestInfo request(String credential, UUID id);

    /** Submits a vote in its canonical encoding. */
    RequestInfo vote(String credential, UUID id, byte[] vote);

    RequestInfo voteByPasskey(String credential, UUID id, PasskeyVote vote);

    /** The text of the policy in force. */
    Optional<byte[]> policy(String credential);

    /** The token's records below the number {@code before} that contain {@code search}. */
    RecordPage records(String credential, String search, long before, long limit);

    TokenStatus status(String credential);

    /** Records that the client is beginning a request with these W3C trace and span ids. */
    TraceRecord trace(String credential, String trace, String span, String route);
}
