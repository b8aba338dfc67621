// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.record;

/** What a record is about. The names are what records hold: one may be added, none is ever renamed or removed. */
public enum AuditAction {
    /** The first record of a log. */
    LOG_CREATE,
    /** The first record of a process that writes to a log it did not create. */
    LOG_START,
    /** The first record of a segment, from which the log can be verified without the records before it. */
    LOG_SEGMENT,
    /** Repeats, at the start of a segment, what earlier records last said about a token. */
    TOKEN_STATE,
    /** The transaction that ends with this record has changed entries of a token that its policy covers. */
    ENTRY_STATE,
    /** The records before a segment were moved to an archive. */
    LOG_PRUNE,
    /** The machine's clock was set back. */
    CLOCK_SET,
    /** An earlier process on this node failed a self-test. */
    SELF_TEST,

    TOKEN_INIT,
    /** A token was removed with everything in it. */
    TOKEN_DESTROY,
    TOKEN_CHANGE,
    /** A token's time, which a wrong clock had put ahead, was set back to the clock's. */
    TIME_RESET,
    LOGIN,
    LOGOUT,
    PIN_INIT,
    PIN_SET,
    PIN_REMOVE,
    PIN_UNLOCK,
    /** A user has set the SO PIN, with the approval of the policy's administration. */
    SO_PIN_RESET,

    OBJECT_CREATE,
    OBJECT_COPY,
    OBJECT_CHANGE,
    OBJECT_DESTROY,
    /** A stored object was refused because it is not as it was written. */
    OBJECT_DAMAGED,
    KEY_GENERATE,
    /** A key has another state. */
    KEY_STATE,
    /** A job over the keys of a token was started, paused, resumed, cancelled or finished. */
    KEY_JOB,
    KEY_DERIVE,
    KEY_WRAP,
    KEY_UNWRAP,
    KEY_ENCAPSULATE,
    KEY_DECAPSULATE,

    /** A secret was decrypted for a machine's evidence, and encrypted to it. */
    KEY_RELEASE,
    /** A usage lease begins: a known upper bound of the uses to come. */
    KEY_USE_OPEN,
    /** A usage lease ends: the exact count of its uses. */
    KEY_USE_CLOSE,

    SIGN,
    VERIFY,
    ENCRYPT,
    DECRYPT,
    DIGEST_KEY,
    /** The secret value of a key was read. */
    KEY_READ,
    /** The value of a key was handed to the client that it is held for. */
    KEY_FETCH,
    /** The public keys by which the log's checkpoints are verified from here on. */
    CHECKPOINT_KEY,
    /** Commits to the records since the last one, so that parts and totals of them can be shown later. */
    TALLY,
    /** A checkpoint could not be made. */
    CHECKPOINT,
    /** An anchor cannot be reached; what it has not got is kept for it. */
    ANCHOR_AWAY,
    /** The anchor has what it had missed, or as much of it as was kept. */
    ANCHOR_BACK,

    /** Somebody's operation waits for its approval. */
    APPROVAL_REQUEST,
    /** An approver has approved. */
    APPROVAL_APPROVE,
    /** An approver has denied. */
    APPROVAL_DENY,
    /** An approver has taken an approval back. */
    APPROVAL_REVOKE,
    /** A request was not decided, or not used, in time. */
    APPROVAL_EXPIRE,
    /** A request was opened under what holds no more. */
    APPROVAL_SUPERSEDE,
    /** What was approved is done. */
    APPROVAL_USE,
    /** A policy's module has decided on a call whose own record tells of another module, or of none. */
    MODULE_DECISION,
    /** A governed token has another policy. */
    POLICY_CHANGE,
    /** A token has other approvers. */
    PEOPLE_CHANGE,
    /** A change by {@code ferrohsm apply} was made. The records of its steps come just before this one. */
    CHANGE_APPLY,
    /** A person was invited, has handed in a key, or had its fingerprint confirmed; or the invitation was cancelled. */
    INVITATION,
    /** A person has signed in to the HTTP service with an approver's key. */
    SIGN_IN,
    SIGN_OUT,
    /** A client of the HTTP service, or one of its credentials, was added, changed or removed. */
    CLIENT_CHANGE,
    /** A client tried something that its rights do not allow. */
    CLIENT_CALL,
    /** A client began a request that is part of a distributed trace. */
    CLIENT_TRACE,
    /** A JWT was accepted or refused. Identical records are counted, as refusals are. */
    JWT_CHECK,
    /** A caller fetched the result of an approved call again. The key was not used. */
    RESULT_READ,
    /** A JWT issuer or its keys changed. */
    ISSUER_CHANGE,
    /** A certificate that a CA's key has signed was recorded. */
    CERT_ISSUE,
    CERT_REVOKE,
    /** A revocation was taken back before any list had it. */
    CERT_UNREVOKE,
    /** A revocation list was signed, or an earlier one imported. */
    CRL_UPDATE,
    /** A co-signer gave or refused its share of a signature. */
    COSIGN,
    /** A co-signer answered the front wrongly, and was passed over. */
    COSIGNER_FAULT,
    /** A step in the dealing of a shared key. */
    KEY_SHARE,
    /** A seal of the store was added, rotated or removed. */
    SEAL_CHANGE,
    /** The store was opened with a passphrase, with shares, or for evidence. */
    UNSEAL,

    /** All tokens were written to a file. */
    BACKUP,
    /** A place of continuous backups was added or removed, or has failed. */
    BACKUP_PLACE,
    /** An evidence archive was collected; the request hash is that of its list of files. */
    EVIDENCE,
    /** A token is here again as a backup had it; the log that it was in ended there. */
    RESTORE,
    /** The store had another history, and goes on without its records. */
    LOG_FORK,
    /** {@code store resume} has changed a token, or has ended its open requests. */
    RESUME
}
