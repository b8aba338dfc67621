// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.attribute.Template;

/** What PKCS#11 has no function for: imports of many objects, jobs, and the SO's decisions about users' keys. */
public interface KeyOperations {
    /** How many objects {@link #importObjects} accepts at once. */
    int MAX_IMPORTED = 256;

    /** A key that was created under older rules; {@code kind} names what its owner should know. */
    record Concern(Template key, String kind) {}

    /** The ways in which a key's state can be changed (docs/use/keys.md). */
    enum Transition {
        SUSPEND,
        RESUME,
        RETIRE,
        COMPROMISE,
        ARCHIVE,
        RECALL,
        TRASH,
        RESTORE,
        PURGE
    }

    /** What a job does to the keys that are due. */
    enum JobKind {
        ROTATE,
        ARCHIVE,
        TRASH,
        PURGE,
        /** Decrypts every object, and compares it with its index and the token's recorded state. */
        VERIFY,
        /** The same, and repairs index columns that are wrong. */
        REINDEX;

        /** Whether the job checks all objects instead of changing the keys that are due. */
        public boolean isCheck() {
            return this == VERIFY || this == REINDEX;
        }
    }

    /** A job that is open advances whenever somebody calls {@link #stepJob}. */
    enum JobState {
        OPEN,
        PAUSED,
        CANCELLED,
        DONE
    }

    /**
     * What a job is to do.
     *
     * @param labels a pattern in which {@code *} matches any characters
     * @param olderThan in milliseconds; empty if the token's policy says when keys are due
     */
    record JobOrder(JobKind kind, String labels, Optional<Long> olderThan) {}

    /** A job and its progress. {@code examined} and {@code total} count objects, {@code changed} and {@code skipped} keys. */
    record Job(
            long id,
            JobOrder order,
            JobState state,
            long started,
            long examined,
            long total,
            long changed,
            long skipped) {}

    /** A job after one step, and a sentence for each key that the step had to skip. */
    record JobStep(Job job, List<String> skipped) {}

    /** C_CreateObject for stored objects, all or none, in one transaction. Each gets its own audit record. */
    void importObjects(long session, List<Template> objects);

    /** Imports one of many named keys. It does not wait for a place of {@code backup.to}, so {@link #awaitSaved} must follow the last. */
    NamedKeyOperations.Plan importNamed(long session, NamedChange change);

    /** Makes a change of the kind CERTIFY. The issuers that the token lacks get their subjects as labels. */
    NamedKeyOperations.Plan importChain(long session, NamedChange change);

    /** Waits until a place of {@code backup.to} has all new keys of the token, and fails after {@code backup.wait}. */
    void awaitSaved(long session);

    /** For the SO: the attributes of the stored objects that match, including private ones, without secrets. */
    List<Template> find(long session, Template template);

    /** For the SO: sets CKA_TRUSTED of the object with this CKA_UNIQUE_ID. */
    void trust(long session, String uniqueId, boolean trusted);

    /** For the SO: gives a key and its copies a CKA_UNWRAP_TEMPLATE or CKA_DERIVE_TEMPLATE. */
    void impose(long session, String uniqueId, long attribute, Template template);

    /** Reviews the stored keys that the session can see. */
    List<Concern> review(long session);

    /** Creates a job, or returns the unfinished one with the same order. */
    Job startJob(long session, JobOrder order);

    /** Examines the next objects, and commits their changes together with the job's progress. */
    JobStep stepJob(long session, long id);

    /** Pauses, reopens or cancels a job. */
    Job setJobState(long session, long id, JobState state);

    /** The token's unfinished jobs and its latest finished ones. */
    List<Job> jobs(long session);
}
