// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.util.Locale;

/** What a finding is about. docs/reference/findings.md has a row for each, and its name is an interface. */
public enum FindingKind {
    STORE("store", "the store cannot be read completely, or has stopped"),
    TOKEN("", "a token is damaged, or has stopped"),
    HISTORY(
            "history",
            "the store has had another history (after a rollback or a copy), or a backup chain cannot be compared with it"),
    DISK_SPACE("disk", "the store's volume is running out of space"),
    LOG_SIZE("audit log", "the audit log should be archived"),
    CLOCK("clock", "the time that a token has recorded is ahead of the machine's clock"),
    SEAL("seal", "a seal does not open, so the daemon may stay sealed after a restart"),
    SEAL_CREDENTIAL("seals", "the credentials of a seal expire"),
    SEAL_RISK("seals", "a seal protects less than it seems to, or will stop working"),
    SHARE_HOLDER("shares", "somebody who has been removed from a token may still hold a share of a seal"),
    ROOT_KEY("root key", "the rotation of the root key has not finished"),
    BACKUP("backups", "the last backup is old, or there is none"),
    BACKUP_PLACE("backups", "a place of backup.to needs attention"),
    BACKUP_TRIAL("backups", "no recent backup has passed a trial restore"),
    UNSAVED_KEYS("backups", "keys are in no backup"),
    ANCHOR("anchor", "an anchor cannot be reached"),
    ANCHOR_CHECK("anchor", "the audit log has not been verified against its anchors recently"),
    VERIFICATION_KEY("audit key", "the audit log's verification key is still on this machine"),
    SERVICE_CERTIFICATE("service", "a certificate in the service's TLS chain expires"),
    CLIENT_TRUST("service", "a CA or a revocation list with which the service verifies client certificates expires"),
    PIN("PINs", "a PIN is locked or not set"),
    SINGLE_SO("PINs", "only one security officer has a PIN, and nothing else can replace it"),
    CREDENTIAL("credential", "a client's credential expires, and nothing has replaced it"),
    EVIDENCE("evidence", "the attestation evidence that a client is accepted with expires"),
    SERVICE_ACCOUNT("clients", "the service cannot present some credentials"),
    IDENTITY("identity", "two tokens have the same identity of a client or an issuer"),
    CERTIFICATE("certificate", "a stored certificate expires, and nothing has replaced it"),
    KEY_END("keys", "a key reaches its end date"),
    OPENPGP("openpgp", "an OpenPGP key expires"),
    REVOCATION_LIST("crl", "a revocation list expires, or is incomplete"),
    POLICY("policy", "the policy or its approvers need attention"),
    LABEL(
            "label",
            "two tokens have the same label, so programs may use the wrong one and miss the keys that a policy protects"),
    REVIEW("review", "an emergency use or a restored backup waits for its review"),
    WEBHOOK("webhook", "a webhook does not deliver its messages"),
    COSIGNER("cosigner", "a co-signer needs attention"),
    PROTECTION("protection", "a key under a quorum is not protected");

    private final String check;
    private final String summary;

    FindingKind(String check, String summary) {
        this.check = check;
        this.summary = summary;
    }

    /** The word in {@code doctor}'s second column. */
    String check() {
        return check;
    }

    /** What a reader is told who may not know the details. */
    String summary() {
        return summary;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
