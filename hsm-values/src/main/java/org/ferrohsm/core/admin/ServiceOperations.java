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
import org.ferrohsm.core.text.Trace;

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
     * @param operation SIGN, VERIFY, ENCRYPT, DECRYPT, REWRAP, WRAP, UNWRAP or DESTROY
     * @param version 0 for the newest
     * @param algorithm empty for the key's default; for UNWRAP, the type of the new key
     * @param extra the signature to verify, the associated data of a cipher, or the label of the key to wrap or to create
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
            boolean allowsPasskeys,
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

    /** Figures for monitoring. All but {@code log} are about the client's token. */
    record TokenStatus(
            LogStatus log,
            long pendingRequests,
            Optional<Long> oldestPending,
            Optional<Long> nextExpiry,
            List<IssuerInfo> issuers) {}

    /** The store's audit log. {@code uncoveredSince} is the time of the oldest record that no checkpoint covers. */
    record LogStatus(long records, long covered, Optional<Long> uncoveredSince, List<AnchorState> anchors) {}

    /** Whether an anchor could be reached at the last attempt, and how many checkpoints it lacks. */
    record AnchorState(String name, boolean up, long pending) {}

    /** A part of an export of the log, and where to continue. */
    record ExportPart(String text, Optional<Long> next) {}

    /** One part of the self-check. */
    record CheckResult(String name, Optional<String> problem) {}

    /** The results of a self-check, and when it ran. */
    record CheckReport(long time, List<CheckResult> checks) {}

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
    TraceRecord trace(String credential, Trace trace, String route);

    /** The last record about a key that a traced request has caused since record {@code from}. */
    Optional<RecordInfo> tracedUse(String credential, Trace trace, long from);

    /** What the policy would say to a call. Nothing is done. */
    GovernanceOperations.Explanation explain(String credential, String label, Right operation, String algorithm);

    /** A number that changes when the result of {@link #requests} does. */
    long requestsVersion(String credential);

    /** The newest checkpoint of the log. */
    AuditOperations.SignedCheckpoint checkpoint(String credential);

    /** A proof that one of the token's records is in the log. */
    String prove(String credential, long seq);

    /** A part of the log, which must have no records of other tokens. The first part is that from 0. */
    ExportPart export(String credential, long from);

    /** Runs the self-check, unless the last one is less than an hour old, or with {@code fresh}, a minute. */
    CheckReport selfCheck(String credential, boolean fresh);
}
