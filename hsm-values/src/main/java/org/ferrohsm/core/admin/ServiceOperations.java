// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.admin.KeyOperations.Transition;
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
    record KeyVersion(long number, UUID id, String state, Optional<Long> created, byte[] publicKey) {}

    /** The keys with one label, oldest first. {@code etag} changes with any of them; the other fields describe the newest. */
    record KeyInfo(
            String label,
            String type,
            boolean signs,
            boolean decrypts,
            List<String> tags,
            List<KeyVersion> versions,
            String etag) {}

    /** Empty texts match every key. {@code label} and {@code type} can contain {@code *}; {@code search} is a part of any of the three. */
    record KeyFilter(String search, String label, String type, String tag) {}

    /**
     * What makes a change safe to repeat, and to run beside others.
     *
     * @param idempotencyKey unless it is empty, a repeated call takes effect only once
     * @param etags unless there are none, the call fails with SAVED_STATE_INVALID if the key has another
     */
    record Conditions(String idempotencyKey, List<String> etags) {
        public static final Conditions NONE = new Conditions("", List.of());
    }

    /** Some keys, and where to continue. A page can be empty and still have a successor. */
    record KeyPage(List<KeyInfo> keys, Optional<Long> next) {}

    /**
     * The form of a {@code KeyRequest} in which calls that wait are stored.
     *
     * @param operation SIGN, VERIFY, ENCRYPT, DECRYPT, REWRAP, WRAP, UNWRAP, DERIVE, DECAPSULATE, EDIT, ROTATE, DESTROY or SUSPEND
     * @param version 0 for the newest
     * @param algorithm empty for the key's default, or several names with spaces, of which the key's type picks one; for UNWRAP, the type of the new key,
     *     which the name of an algorithm and a use can follow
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
        /** As the algorithm of ROTATE: leaves the older versions in use. */
        public static final String ADD = "add";

        /** As the algorithm of DESTROY: all versions. */
        public static final String ALL = "all";

        /** As the algorithm of DESTROY or ROTATE: destroys or retires the versions below the number in the data. */
        public static final String BELOW = "below";

        /** As the algorithm of ROTATE: changes the settings in the data. */
        public static final String CONFIGURE = "configure";

        /** Sets the lowest version that encrypts, the lowest that decrypts, and the seconds between rotations. -1 leaves one as it is. */
        public static KeyCall configure(String key, long minEncryption, long minDecryption, long rotateAfter) {
            byte[] data = ByteBuffer.allocate(3 * Long.BYTES)
                    .putLong(minEncryption)
                    .putLong(minDecryption)
                    .putLong(rotateAfter)
                    .array();
            return new KeyCall(Right.ROTATE, key, 0, CONFIGURE, data, new byte[0], false, false);
        }

        /** A call that destroys or rotates a key in one of these ways or, if {@code way} is empty, in the usual one. */
        public static KeyCall change(Right operation, String key, String way) {
            return new KeyCall(operation, key, 0, way, new byte[0], new byte[0], false, false);
        }

        public static KeyCall below(Right operation, String key, long number) {
            byte[] data = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
            return new KeyCall(operation, key, 0, BELOW, data, new byte[0], false, false);
        }

        /** Follows the transition in the algorithm of a {@link #move} of all versions. */
        public static final String WHOLE_KEY = " all";

        /** A call that changes the state of one version or, with {@code wholeKey}, of all that the transition applies to. */
        public static KeyCall move(Transition transition, String key, long version, boolean wholeKey, String reason) {
            Right right = switch (transition) {
                case SUSPEND -> Right.SUSPEND;
                case TRASH -> Right.DESTROY;
                default -> Right.EDIT;
            };
            String algorithm = transition.name() + (wholeKey ? WHOLE_KEY : "");
            return new KeyCall(
                    right, key, version, algorithm, reason.getBytes(StandardCharsets.UTF_8), new byte[0], false, false);
        }

        /** A call that is not about a signature. */
        public static KeyCall of(Right operation, String key, long version, byte[] data, byte[] associated) {
            return new KeyCall(operation, key, version, "", data, associated, false, false);
        }

        /** A call that gives a key another label, other comma-separated tags, or both. */
        public static KeyCall edit(String key, String label, Optional<String> tags) {
            return new KeyCall(
                    Right.EDIT,
                    key,
                    0,
                    tags.isPresent() ? "tags" : "",
                    label.getBytes(StandardCharsets.UTF_8),
                    tags.orElse("").getBytes(StandardCharsets.UTF_8),
                    false,
                    false);
        }
    }

    /** A call that waits for the approval of a request. */
    record Waiting(UUID call, UUID request) {}

    /** The result of a call, unless it is {@code waiting}. For VERIFY, {@code data} is the byte 1 or 0, and for a change, the text of its effects. */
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
            String tags,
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

    /** Some open requests. {@code matching} counts those of all pages, and {@code pending} ignores the filter. */
    record RequestPage(List<RequestInfo> requests, Optional<Long> next, long matching, long pending) {}

    /** Empty texts match every record. {@code person} is a login or an approver, and {@code key} the id of a version. */
    record RecordFilter(String search, long since, String operation, String person, String key) {}

    /** A WebAuthn assertion that casts a vote; {@code verdict} is approve, deny or revoke. */
    record PasskeyVote(
            String verdict, long time, byte[] id, byte[] authenticatorData, byte[] clientData, byte[] signature) {}

    /** What an approver has said with a vote, which is given in its canonical encoding. */
    record VoteComment(byte[] vote, String text) {}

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

    /** Whether a seal opens, and when its credentials expire if nothing renews them. */
    record SealState(String name, boolean works, Optional<Long> expires) {}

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

    KeyPage keys(String credential, KeyFilter filter, long from, long limit);

    KeyInfo key(String credential, String label);

    /** Generates or imports a key with Vault's settings. An RSA key both signs and decrypts. */
    void createKeyWith(String credential, KeyOrder order);

    /** Generates an AES key for a call that has found none, unless there is one now. It fails if that could hide a mistake. */
    void createMissingKey(String credential, String label, String type, Derivation derivation);

    /** Unlike {@link #keyDetails}, this never rotates the key. */
    KeySettings keySettings(String credential, String label);

    /** Imports the next version of an imported key, or the private half of a public key. */
    void importVersion(String credential, String label, KeyOrder.Wrapped wrapped);

    /** The SubjectPublicKeyInfo that keys are wrapped with for import. The first call generates it. */
    byte[] wrappingKey(String credential);

    /** A key with Vault's settings, after any rotation that is due. {@code context} selects a derived key's public keys. */
    KeyDetails keyDetails(String credential, String label, byte[] context);

    /** Whether the client's keys include this label, whether or not it is in use. */
    boolean sees(String credential, String label);

    /** Vault's {@code deletion_allowed}. It guards against mistakes, and grants no right. */
    boolean deletionAllowed(String credential, String label);

    void allowDeletion(String credential, String label, boolean allowed);

    /** The certificate of a version (0 is the newest) and its issuers, in DER. */
    List<byte[]> certificates(String credential, String label, long version);

    /** Replaces them. An empty chain removes the certificate. */
    void setCertificates(String credential, String label, long version, List<byte[]> chain);

    /** Carries out a waiting call once it is approved, and repeats its result for an hour. */
    CallResult result(String credential, UUID call);

    /** The open requests that the client may see: first those that lack its owners' votes, and otherwise oldest first. */
    RequestPage requests(String credential, String state, String search, long from, long limit);

    /** Closes one of the client's own requests. */
    RequestInfo withdraw(String credential, UUID id);

    RequestInfo request(String credential, UUID id);

    /** A request as a file for an approver's command. */
    String requestFile(String credential, UUID id);

    /** Submits a vote in its canonical encoding. */
    RequestInfo vote(String credential, UUID id, byte[] vote);

    RequestInfo voteByPasskey(String credential, UUID id, PasskeyVote vote);

    /** The same with the comment that the passkey has signed too. */
    RequestInfo voteByPasskeyWith(String credential, UUID id, PasskeyVote vote, String comment);

    /** The comments of a request's votes. */
    List<VoteComment> comments(String credential, UUID id);

    /** The text of the policy in force. */
    Optional<byte[]> policy(String credential);

    /** The token's records below the number {@code before} that match. */
    RecordPage records(String credential, RecordFilter filter, long before, long limit);

    /** The same for events, whatever token the filter names. See {@link AuditOperations#events}. */
    EventPage events(String credential, EventFilter filter, long cursor, long limit, boolean newestFirst);

    TokenStatus status(String credential);

    /** The seals that need no people, as the daemon's last check has found them. */
    List<SealState> sealStates(String credential);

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

    /** A part of the log. The first part is that from 0. */
    ExportPart export(String credential, long from);

    /** Runs the self-check, unless the last one is less than an hour old, or with {@code fresh}, a minute. */
    CheckReport selfCheck(String credential, boolean fresh);
}
