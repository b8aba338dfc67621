// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.util.Locale;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ProtectionOperations.Gap;

/** What must hold for a key to be protected. docs/reference/protection.md has a row for each, and its name is an interface. */
public enum Condition {
    RUNNING("The token works.", "Run `ferrohsm doctor`, which names the cause and the way out."),
    DAEMON_ACCOUNT(
            "The store belongs to the machine's daemon, which serves other accounts, and whose own account is neither root nor an approver's.",
            "Run the daemon as the user `ferrohsm`, and list the programs' accounts in `daemon.allow`."),
    SERVICE_ACCOUNT(
            "The HTTP service runs neither as root nor under the daemon's account, and no client has a credential for a service under those accounts.",
            "Run the service under an account of its own, and give it its credentials with `ferrohsm apply --account USER`."),
    PRIVATE_FILES(
            "No other account has access to the SQLite store or the key of a `file` seal, and no credential, token or PIN of a seal is world-readable.",
            "Give the files the mode 600."),
    ANCHOR(
            "The audit log has an anchor on another machine that keeps its checkpoints.",
            "Add a git server, a bucket or a witness to `audit.anchors`, and restart the daemon."),
    ANCHOR_COMPARED(
            "An anchor on another machine has accepted or returned a checkpoint that lacks at most the audit records of the last 3 days.",
            "Run `ferrohsm audit anchor`, and repair what it reports."),
    VERIFICATION_KEY(
            "The audit log's verification key has been removed from `audit.key.folder`.",
            "Give the verification key to the auditor, and delete it from the daemon's machine."),
    FIRST_POLICY(
            "The accounts in `daemon.officers` cannot give a token its first policy.",
            "Set `daemon.officers.first-policy = false`, and restart the daemon."),
    PROFILE(
            "The token's profile is `default` or `strict`.",
            "Create a token with the profile `default` or `strict`, and generate a new key in it."),
    VERSION(
            "The policy has version 2 or 3 of the format. A quorum that replaces version 1 also reviews the token's PINs and credentials.",
            "Run `ferrohsm policy upgrade`, and apply the new policy. Its approvers check the PINs and credentials that the request lists."),
    ADMINISTRATION(
            "Every administrative operation except a backup needs the approval of the `administration` quorum.",
            "Remove the operation from the `except` of the policy's `administration`."),
    CERTIFICATE(
            "Replacing or destroying the key's certificate needs approval.",
            "Remove `certificate` from the `except` of the policy's `administration`."),
    OWNER_PINS(
            "No owner of a client has a PIN that somebody else has chosen.",
            "Have the owner run `ferrohsm user request`, and then have the SO run `ferrohsm user add --replace --request`."),
    CREDENTIALS(
            "Each credential of a client that can fetch keys was approved.",
            "Create a new credential, have it approved, and revoke the old one."),
    QUORUM(
            "Each quorum for the key and for the administration has at least two people, also in an emergency.",
            "Raise the quorum's `count` in the policy, or remove its `break-glass`."),
    SPARE_APPROVER(
            "Each group that approves for the key or for the administration has more people than its quorum needs.",
            "Add a person to the group."),
    SHARED_PIN(
            "No approver can open a request with the shared user PIN, and then vote on that request.",
            "List the permitted requesters in the rule's `accounts`, or record the operating system account of each approver."),
    EACH_USE("Approvers decide on each single use.", "Remove `activation` from the rule."),
    OPERATIONS(
            "Each way to use, export or destroy the key is denied, or always needs approval.",
            "Add a rule that denies the operation, or that requires `approvals` for it."),
    SELECTION(
            "The rule with `approvals` selects the key by a tag, or else a rule denies `export`, `derive`, `unwrap` and `decapsulate`.",
            "Select the key by a tag, or add a rule that denies those operations."),
    FORMAT(
            "The key makes signatures in only one format.",
            "Name one format in the rule's `formats`, and use another key for the others."),
    ORIGIN(
            "The key was generated in the token, was never extractable, and is not marked as compromised.",
            "Replace it with `ferrohsm key rotate`, or with `ferrohsm key generate` if it is extractable."),
    CLEAN(
            "No other object has the key's name, CKA_ID or value.",
            "Run `ferrohsm doctor --keys`, and fix what it lists."),
    CHECKED("The key itself has been read, which needs a login.", "Run `ferrohsm doctor --keys`.");

    private final String statement;
    private final String remedy;

    Condition(String statement, String remedy) {
        this.statement = statement;
        this.remedy = remedy;
    }

    public String statement() {
        return statement;
    }

    /** A failure whose remedy is the usual one. */
    Failure fails(String problem) {
        return fails(problem, clause(remedy));
    }

    Failure fails(String problem, String how) {
        return new Failure(this, problem, how);
    }

    /** Whether its failures can name files of the daemon's machine. */
    boolean namesFiles() {
        return this == RUNNING || this == PRIVATE_FILES || this == VERIFICATION_KEY;
    }

    /** The gap for a reader on another machine, to whom this one's paths are not shown. */
    public static Gap withoutPaths(Gap gap) {
        return Stream.of(values())
                .filter(each -> each.namesFiles() && each.toString().equals(gap.condition()))
                .findFirst()
                .map(Condition::inGeneral)
                .orElse(gap);
    }

    /** Its gap without any name. */
    Gap inGeneral() {
        return new Gap(toString(), "this should be true, but is not: " + clause(statement), clause(remedy));
    }

    private static String clause(String sentence) {
        return Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1, sentence.length() - 1);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
