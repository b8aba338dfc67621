// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;

/** The audit log, for the daemon's officers. */
public interface AuditOperations {
    /** A signed checkpoint, and the public keys that verify it. */
    record SignedCheckpoint(String note, List<String> keys) {}

    /**
     * How far an anchor is.
     *
     * @param records how many records its newest checkpoint covers
     * @param awaySince when the problem began, in milliseconds since 1970
     */
    record AnchorStatus(
            String name, long records, long pending, long dropped, long awaySince, Optional<String> problem) {}

    /**
     * Where a configured anchor is.
     *
     * @param kind file, git, tsa, witness or s3
     * @param path of a file or a repository; empty for the other kinds
     * @param remote where a repository is pushed to; empty for nowhere
     */
    record AnchorPlace(String name, String kind, String path, String remote) {}

    /**
     * What the store has of the log.
     *
     * @param first the number of the first record that has not been archived
     * @param keyFile the path of the verification key, if it is still there; the key itself is never sent
     */
    record Summary(
            Optional<UUID> log,
            long first,
            Optional<Long> last,
            Optional<String> checkpoint,
            Optional<String> keyFile) {}

    /** A record as it is stored (docs/spec/audit.md). */
    record Row(long seq, byte[] record, byte[] mac) {}

    /** The digest of all objects of a token. */
    record TokenState(UUID token, byte[] root) {}

    /** The log's head and the tokens' states, from a snapshot in which no further record existed. */
    record Tail(Optional<byte[]> head, List<TokenState> states) {}

    /** Consecutive records; the last page has the tail. */
    record Page(List<Row> rows, Optional<Tail> tail) {}

    /** The records before {@code end}, with their checkpoint and the head that the log had there. */
    record EndedSegment(long end, String checkpoint, byte[] head) {}

    /** A request for approval, in its token. */
    record RequestId(UUID token, UUID request) {}

    /** A request that is over, with its votes (docs/spec/approval.md), and the change or the list of files that it was about. */
    record EndedRequest(RequestId id, byte[] record, Optional<byte[]> text) {}

    Summary summary();

    /** Some records from {@code seq} on. The tail has states only if {@code withStates} asks for them. */
    Page read(long seq, boolean withStates);

    /** Some events. The first cursor is 0 or, with {@code newestFirst}, {@link Long#MAX_VALUE}. */
    EventPage events(EventFilter filter, long cursor, long limit, boolean newestFirst);

    /** The number of the first record with this time or a later one, found by the index; that of the next record if there is none. */
    long firstSince(long millis);

    /** Signs a checkpoint of the log as it is now. */
    SignedCheckpoint checkpoint();

    /** Tallies the records that have no tally yet, signs a checkpoint that ends there, and sends it to the anchors. */
    void tally();

    /** Records the SHA-256 of an evidence archive's list of files (docs/spec/evidence.md), and returns that record's proof. */
    String recordEvidence(byte[] digest, long since, long until);

    /** Signs a checkpoint and sends each anchor those that it lacks; empty if no anchor is configured. */
    List<AnchorStatus> anchor();

    /** The configured anchors, without passwords. None is contacted. */
    List<AnchorPlace> anchorPlaces();

    /** For the store's owner: starts a new segment and anchors the old one, which can then be archived. */
    EndedSegment endSegment();

    /** For the store's owner: deletes the records of an archive. {@code name} is recorded, never opened. */
    void prune(String name, long first, long end, byte[] lastLeaf);

    /** For the store's owner: closes each anchor where the archived records end. Returns a warning for each that stays as it was. */
    List<String> closeAnchors();

    /** For the store's owner: some of the requests that are over and were opened in archived records; none at the end. */
    List<EndedRequest> endedRequests(Optional<RequestId> after);

    /** For the store's owner: deletes such requests, and ignores any other. */
    void removeRequests(List<RequestId> requests);
}
