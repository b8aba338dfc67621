// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.archive;

import java.util.List;

/** The tables of an archive, in the order of the report. */
public enum Sheet {
    CONTROLS("controls.csv", "Controls", "framework, criterion, check, requirement, status, finding, evidence, remedy"),
    FINDINGS("findings.csv", "Findings", "check, status, finding, evidence, row"),
    COVERAGE("coverage.csv", "When the log began, and what is missing", "fact, value"),

    TOKENS(
            "access/tokens.csv",
            "Tokens",
            "token, slot, id, profile, user PIN, SO PIN, policy version, administered by, private objects seen"),
    PEOPLE("access/people.csv", "People with PINs", "token, name, role, tries left, PIN set, last use"),
    LOGINS("access/logins.csv", "Logins in the period", "token, who, role, kind, logins, last"),
    APPROVERS(
            "access/approvers.csv", "Approvers", "token, person, key, fingerprint, groups, accounts, rights, last use"),
    CLIENTS("access/clients.csv", "Clients", "token, client, owners, rights, keys, issuers, added, last use"),
    CREDENTIALS("access/credentials.csv", "Clients' credentials", "token, client, id, kind, account, expires"),
    ISSUERS("access/issuers.csv", "JWT issuers", "token, issuer, host, algorithm, audiences, last use"),

    RULES("rules/rules.csv", "Rules in force", "token, rule, effect, meaning, terms"),
    PROTECTION(
            "rules/protection.csv",
            "Verdicts on keys under a quorum",
            "token, keys, verdict, condition, problem, remedy"),
    RULE_CHANGES("rules/changes.csv", "Changes to tokens, rules and access", Sheet.EVENT),

    KEYS(
            "keys/keys.csv",
            "Keys",
            "token, label, class, type, strength, uses, origin, state, created, age in days, crypto period in days,"
                    + " tags, retention, hold, protection, id"),
    HELD_KEYS("keys/held.csv", "Keys held for KMIP clients", "token, label, client, state, last fetch, credential, id"),
    CERTIFICATES(
            "keys/certificates.csv",
            "Certificates",
            "token, label, subject, issuer, serial number, begins, ends, replaced"),
    USES("keys/uses.csv", "Uses of keys in the period", "token, operation, mechanism, uses, open leases, last"),
    KEY_CHANGES("keys/changes.csv", "Changes to keys and other objects", Sheet.EVENT),

    SEALS("seals/seals.csv", "Seals", "seal, type, threshold, shares, health, fingerprint"),
    SEAL_EVENTS("seals/events.csv", "Unsealings, and changes to seals and the root key", Sheet.EVENT),

    FAILED_LOGINS("events/failed-logins.csv", "Failed logins", Sheet.EVENT),
    REFUSALS("events/refusals.csv", "Refused and failed calls", Sheet.EVENT),
    APPROVALS(
            "events/approvals.csv", "Requests that were carried out, denied or reviewed, or have expired", Sheet.EVENT),
    EMERGENCIES("events/emergencies.csv", "Emergencies", Sheet.EVENT),
    OPEN_REQUESTS(
            "events/open-requests.csv",
            "Open requests and reviews",
            "token, request, operation, key, asked by, needs, state, opened"),
    WEBHOOKS("events/webhooks.csv", "Webhooks", "token, webhook, format, host, last success, failing since, dropped"),

    LOG("integrity/log.csv", "Verification of the audit log", "fact, value"),
    LOG_EVENTS(
            "integrity/events.csv",
            "Archiving, outages of anchors, clock changes, failed self-tests, damage and earlier evidence",
            Sheet.EVENT),
    ANCHORS("integrity/anchors.csv", "Anchors", "anchor, records, pending, dropped, away since"),
    STORE("integrity/store.csv", "Check of all stored objects", "slot, token, objects, result"),
    SELF_TESTS("integrity/self-tests.csv", "Self-tests", "test, result"),
    BACKUPS("integrity/backups.csv", "Backups and restores", "record, time, who, action, backup, objects, digest"),
    REHEARSALS("integrity/rehearsals.csv", "Rehearsed restores", "proof, time, node, log, backup, backup made"),

    SYSTEM("installation/system.csv", "Installation", "fact, value"),
    NODES("installation/nodes.csv", "Nodes that wrote to the log in the period", "node, records, last, settings seen"),
    SETTINGS("installation/settings.csv", "Settings", "setting, value, source"),
    JARS("installation/jars.csv", "Jars", "jar, SHA-256, in the SBOM");

    private static final String EVENT = "record, time, node, token, action, event, times, approved by";

    private final String file;
    private final String title;
    private final String header;

    Sheet(String file, String title, String header) {
        this.file = file;
        this.title = title;
        this.header = header;
    }

    public String file() {
        return file;
    }

    public String title() {
        return title;
    }

    public List<String> columns() {
        return List.of(header.split(", ", -1));
    }

    /** Whether it is incomplete if records are missing. */
    public boolean comesFromLog() {
        return hasEvents() || this == LOGINS || this == USES || this == NODES;
    }

    /** Whether its rows are audit records, oldest first. */
    public boolean hasEvents() {
        return header.startsWith("record,");
    }
}
