// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.control;

import java.util.List;
import java.util.Locale;
import org.ferrohsm.cli.compliance.archive.Sheet;

/** A statement that an auditor wants to be true, what to do if it is not, and where its evidence is. */
public enum Check {
    NAMED_LOGINS(
            "Every login in the period was under a name, and none with a shared PIN.",
            "Give each person a PIN with `ferrohsm user add`, and keep the shared PINs in an envelope.",
            Sheet.LOGINS,
            Sheet.PEOPLE),
    IDLE_PEOPLE(
            "Every personal PIN was used or set in the last 90 days.",
            "Remove it with `ferrohsm user remove`, or say why it is kept.",
            Sheet.PEOPLE),
    IDLE_CLIENTS(
            "Every client was used or added in the last 90 days.",
            "Remove it with `ferrohsm client remove`, or say why it is kept.",
            Sheet.CLIENTS,
            Sheet.CREDENTIALS),
    LEAST_PRIVILEGE(
            "No client may use or change keys by a wildcard that fits every label.",
            "Name its keys with `ferrohsm client add --replace --keys`.",
            Sheet.CLIENTS),
    SEPARATE_DUTIES(
            "It takes at least two approvers to change a token's policy or approvers.",
            "Apply a policy whose `administration` needs two approvals.",
            Sheet.TOKENS,
            Sheet.APPROVERS,
            Sheet.RULES),
    APPROVED_CHANGES(
            "In the period, changes to policies and approvers needed approval and had it, except on a token's first day.",
            "Put each token under a policy with `ferrohsm policy apply`.",
            Sheet.RULE_CHANGES,
            Sheet.TOKENS),
    QUORUM_HOLDS(
            "Every key whose use needs a quorum is protected now, as the threat model assumes.",
            "Follow the remedies of `ferrohsm doctor --keys`. Collect with each token's PIN, on each node.",
            Sheet.PROTECTION),
    CLOSED_REVIEWS(
            "No review of an emergency use or a restore is still open.",
            "Decide it: `ferrohsm approval list` shows it.",
            Sheet.OPEN_REQUESTS,
            Sheet.EMERGENCIES),

    PROTECTED_KEYS(
            "Every stored private or secret key is sensitive, in a token whose profile protects such keys.",
            "Replace it with a sensitive key, in a token with the profile `default` or `strict`.",
            Sheet.KEYS),
    CRYPTO_PERIODS(
            "No active private or secret key's current version is past its crypto period.",
            "Run `ferrohsm key rotate`. A policy's `rotate-after` can shorten the standard's period; a longer one is yours to justify.",
            Sheet.KEYS),
    STRENGTH_112(
            "Every active private or secret key has at least 112 bits of strength.",
            "Replace it with a stronger key, and retire it.",
            Sheet.KEYS),
    STRENGTH_128(
            "Every active private or secret key has at least 128 bits of strength, as is needed after 2030.",
            "Plan to replace it, for example with RSA 3072 or P-256.",
            Sheet.KEYS),
    APPROVED_MECHANISMS(
            "Keys were used only with mechanisms and curves that NIST approves.",
            "Move those programs to other mechanisms and curves. Collect with each token's PIN.",
            Sheet.USES),
    CERTIFICATE_REGISTER(
            "The archive lists every certificate in the tokens, with its subject, issuer and dates.",
            "Replace a certificate that cannot be read. Collect with each token's PIN.",
            Sheet.CERTIFICATES),
    RENEWED_CERTIFICATES(
            "No current certificate in the tokens has expired, or expires within 30 days.",
            "Renew it, beginning with `ferrohsm cert request`.",
            Sheet.CERTIFICATES),
    CNSA_KEYS(
            "Every active private or secret key is of a type and size in CNSA 2.0.",
            "Use AES-256, ML-KEM-1024 and ML-DSA-87.",
            Sheet.KEYS),
    CNSA_USES(
            "Keys were used only with mechanisms and sizes of CNSA 2.0.",
            "Use AES, ML-KEM, ML-DSA, and HMAC with SHA-384 or SHA-512.",
            Sheet.USES),

    NO_KEY_FILE(
            "No seal keeps its key in a file, and none did under the present root key.",
            "Add a seal by KMS, TPM, HSM or shares with `ferrohsm seal add`, remove the file's with `ferrohsm seal remove`, and run `ferrohsm seal rotate-root`.",
            Sheet.SEALS,
            Sheet.SEAL_EVENTS,
            Sheet.SETTINGS),
    WORKING_SEALS(
            "Every seal works, and losing one does not lose the store.",
            "See `ferrohsm seal status`. For a seal that needs people, show the minutes of a ceremony.",
            Sheet.SEALS,
            Sheet.SEAL_EVENTS),
    INTACT_OBJECTS("Every stored object is as it was written.", "Restore the store from a backup.", Sheet.STORE),
    RECENT_BACKUP("The log records a backup in the last 30 days.", "Schedule `ferrohsm backup create`.", Sheet.BACKUPS),
    REHEARSED_RESTORE(
            "A record was shown that one of this store's backups was restored in the period.",
            "Restore a backup elsewhere, run `ferrohsm audit prove` there for the record RESTORE, and collect with `--rehearsal`.",
            Sheet.REHEARSALS,
            Sheet.BACKUPS),

    INTACT_LOG(
            "The audit log of the period is unbroken, and agrees with anchors that got its checkpoints in time.",
            "Give pruned records with `--archive`, and the checkpoints of a bucket or a witness with `--anchor`. After damage, see `ferrohsm audit verify`.",
            Sheet.LOG,
            Sheet.LOG_EVENTS),
    ANCHORED_LOG(
            "An anchor outside the store's folder got a checkpoint on each day of the period that has records, and takes new ones.",
            "Set `audit.anchors`. Without a daemon, run `ferrohsm audit anchor` from a timer.",
            Sheet.ANCHORS,
            Sheet.LOG_EVENTS),
    PRIVATE_DATABASE(
            "The store is reached at a local address, or over TLS with a verified certificate.",
            "Remove `sslmode` from the store's URL and set `sslrootcert`. Collect on each node.",
            Sheet.SYSTEM,
            Sheet.NODES),
    SELF_TESTS(
            "Every self-test passes, and the log records no failed one in the period.",
            "See `ferrohsm selftest`. Collect on each node.",
            Sheet.SELF_TESTS,
            Sheet.NODES),
    INTACT_JARS(
            "Every jar in the installation's own list has the digest in that list.",
            "Install FerroHSM again from a release. Collect on each node.",
            Sheet.SELF_TESTS,
            Sheet.JARS),
    KNOWN_LIBRARIES(
            "Every library in the installation's list is in the SBOM that was given.",
            "Give the SBOM of this release with `--sbom`. Collect on each node.",
            Sheet.JARS),
    STRICT_PROFILE(
            "Every token has the profile strict, which offers only approved mechanisms.",
            "Create tokens with `--profile strict`.",
            Sheet.TOKENS),
    VALIDATED_ENGINE(
            "The engine's jar is that of a validated module.",
            "Set `engine = bc-fips` with the validated jar. Collect on each node.",
            Sheet.SYSTEM),
    CERTIFIED_PRODUCT(
            "The product as a whole is validated or certified.",
            "If you need that, use a certified HSM. The manual's pack for assessors lists the gaps.",
            Sheet.SYSTEM),
    NO_KNOWN_GAP(
            "FerroHSM has everything that the standard asks for in this area.",
            "Read docs/assessor/gaps.md in the manual. For example, the jars' integrity is not checked with an approved technique.",
            Sheet.SYSTEM),

    ACCESS_REVIEWS(
            "Access is authorised when people join, reviewed, and removed when they leave.",
            "Compare these lists with your staff records and reviews.",
            Sheet.PEOPLE,
            Sheet.APPROVERS,
            Sheet.CLIENTS,
            Sheet.ISSUERS),
    CHANGE_TICKETS(
            "Changes are requested, tested and documented.",
            "Match these changes to your tickets.",
            Sheet.RULE_CHANGES,
            Sheet.KEY_CHANGES,
            Sheet.SEAL_EVENTS,
            Sheet.APPROVALS),
    MONITORING(
            "Somebody looks into failed logins, refusals and emergencies.",
            "Show what was done about these events.",
            Sheet.FAILED_LOGINS,
            Sheet.REFUSALS,
            Sheet.EMERGENCIES,
            Sheet.WEBHOOKS),
    POPULATION(
            "Samples are drawn from the complete population of events.",
            "Hand over the result of `ferrohsm audit disclose`, which proves that it is complete.",
            Sheet.LOG),
    PERIMETER(
            "The network admits only those who should reach the service.",
            "Show your firewalls, and the settings of `ferrohsm serve` if it has its own.",
            Sheet.SETTINGS,
            Sheet.CREDENTIALS),
    CRYPTO_POLICY(
            "A written policy on cryptography follows from a risk assessment, and is kept up to date.",
            "Show that these rules and keys follow it.",
            Sheet.RULES,
            Sheet.KEYS),
    KEY_REPLACEMENT(
            "There is a procedure for replacing lost, compromised or damaged keys.",
            "Show your runbooks, and how these events were handled.",
            Sheet.EMERGENCIES,
            Sheet.KEY_CHANGES),
    OTHER_CERTIFICATES(
            "The register also has the certificates outside the tokens and the devices that store them, and these are renewed in time.",
            "Add them to this list. The service's own certificate is one.",
            Sheet.CERTIFICATES),
    PLATFORM(
            "The machines and their operating systems are protected, and the engine's certificate covers them.",
            "FerroHSM is software: show how its machines are secured.",
            Sheet.SYSTEM,
            Sheet.NODES);

    private final String requirement;
    private final String remedy;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Sheet> evidence;

    Check(String requirement, String remedy, Sheet... evidence) {
        this.requirement = requirement;
        this.remedy = remedy;
        this.evidence = List.of(evidence);
    }

    public String requirement() {
        return requirement;
    }

    /** Commands are in backticks. */
    public String remedy() {
        return remedy;
    }

    public List<Sheet> evidence() {
        return evidence;
    }

    /** Whether it is about people and premises, of which a store knows nothing. */
    public boolean isYours() {
        return compareTo(ACCESS_REVIEWS) >= 0;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
