// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.LogFork;

/** What each operation is called. In a phrase, {@code {key}} stands for the key, and other names in braces for details. */
final class Verbs {
    /** A phrase in the past tense, and after "to". */
    record Verb(String past, String infinitive) {}

    /** A line has the operation, the verb's two forms, and the rest of the phrase. A part in brackets needs its details. */
    private static final Map<String, Verb> RECORDED = table("""
            SIGN             signed       sign        [{file} ]with {key}
            COSIGN           co-signed    co-sign     with {key}[, approved by {approved-by}]
            COSIGNER_FAULT   passed       pass        over the co-signer {member} of {key}[, which {reason}]
            KEY_SHARE        took         take        a step in sharing a key[: {change}]
            VERIFY           verified     verify      a signature with {key}
            ENCRYPT          encrypted    encrypt     with {key}
            DECRYPT          decrypted    decrypt     with {key}
            DIGEST_KEY       hashed       hash        the value of {key}
            KEY_READ         read         read        the value of {key}
            KEY_FETCH        fetched      fetch       {key}
            KEY_WRAP         wrapped      wrap        a key[ ({wrapped})] with {key}
            KEY_UNWRAP       unwrapped    unwrap      a key with {key}
            KEY_DERIVE       derived      derive      a key from {key}
            KEY_ENCAPSULATE  encapsulated encapsulate a key with {key}
            KEY_DECAPSULATE  decapsulated decapsulate a key with {key}
            KEY_RELEASE      released     release     a secret under {key}[ for the {kind} evidence {evidence}][, for a {occasion}]
            RESULT_READ      fetched      fetch       the result of an approved call with {key} again
            KEY_GENERATE     generated    generate    {key}[, version {version}]
            OBJECT_CREATE    stored       store       {key}
            OBJECT_COPY      made         make        the copy {key}
            OBJECT_CHANGE    changed      change      {key}[: {change}]
            OBJECT_DESTROY   destroyed    destroy     {key}
            OBJECT_DAMAGED   read         read        {key}, which is damaged
            KEY_STATE        changed      change      the state of {key}[ from {from}][ to {to}]
            KEY_JOB          updated      update      the job {job}[ to {kind} {labels}][, which is now {state}]
            TOKEN_INIT       initialised  initialise  the token[ {label}]
            TOKEN_DESTROY    destroyed    destroy     the token
            TOKEN_CHANGE     changed      change      the token[: {change}]
            LOGIN            logged       log         in[ with the role {role}][ as {user}][ from {address}]
            LOGOUT           logged       log         out
            SIGN_IN          signed       sign        in[ with the key {approver}]
            SIGN_OUT         signed       sign        out
            INVITATION       updated      update      the invitation of {person}[: {step}]
            PIN_INIT         set          set         a PIN[ for {user}][ with the role {role}]
            PIN_SET          changed      change      a PIN[ of {user}][ with the role {role}]
            PIN_REMOVE       removed      remove      a PIN[ of {user}]
            PIN_UNLOCK       reset        reset       the count of wrong PINs
            SO_PIN_RESET     replaced     replace     the SO PIN without knowing it
            TIME_RESET       set          set         the token's time back[ from {from}][ to {to}]
            MODULE_DECISION  asked        ask         a module of the policy[, whose answer was {answer}]
            POLICY_CHANGE    put          put         [version {version} of ]the policy in force
            PEOPLE_CHANGE    changed      change      the approvers[: {change}]
            CLIENT_CHANGE    changed      change      access to the service[: {change}]
            ISSUER_CHANGE    changed      change      a JWT issuer[: {change}]
            CERT_ISSUE       recorded     record      a certificate[ for {subject}] issued with {key}
            CERT_REVOKE      revoked      revoke      a certificate[ for {subject}] issued with {key}[: {reason}]
            CERT_UNREVOKE    took         take        back the revocation of a certificate[ for {subject}] issued with {key}
            CRL_UPDATE       stored       store       a revocation list of {key}[ with {entries} entries]
            CHANGE_APPLY     applied      apply       a change[: {change}]
            CLIENT_CALL      called       call        the service
            CLIENT_TRACE     began        begin       a traced request[ to {route}]
            JWT_CHECK        presented    present     a JWT[ from {issuer}][, which was found {verdict}]
            SEAL_CHANGE      changed      change      the seals[: {change}]
            UNSEAL           unsealed     unseal      the store[ with {seal}]
            BACKUP           made         make        a backup[ in {place}]
            BACKUP_PLACE     configured   use         {place} for backups[: {change}]
            EVIDENCE         collected    collect     evidence for an audit
            RESTORE          restored     restore     a token from a backup
            RESUME           resumed      resume      the store after another history[, for {label}][: {change}]
            LOG_FORK         went         go          on without another history of the store[, which has {end} records]
            LOG_CREATE       began        begin       this log
            LOG_START        started      start       a program[, {program}]
            LOG_SEGMENT      began        begin       a new segment of the log
            LOG_PRUNE        archived     archive     the records before number {before} in {archive}
            TOKEN_STATE      recorded     record      the state of the token
            ENTRY_STATE      recorded     record      the state of the token's entries
            CLOCK_SET        found        find        that the clock was set back by {back-ms} ms
            SELF_TEST        passed       pass        a self-test[ at {failed-at}]
            CHECKPOINT_KEY   created      create      the keys that sign checkpoints
            TALLY            tallied      tally       the records since the last tally
            CHECKPOINT       made         make        a checkpoint
            ANCHOR_AWAY      reached      reach       the anchor {anchor}
            ANCHOR_BACK      reached      reach       the anchor {anchor} again
            """);

    /** The operations of a policy that no record has under the same name. */
    private static final Map<String, String> REQUESTED = Map.ofEntries(
            Map.entry("derive", "derive a key from {key}"),
            Map.entry("wrap", "wrap a key with {key}"),
            Map.entry("unwrap", "unwrap a key with {key}"),
            Map.entry("encapsulate", "encapsulate a key with {key}"),
            Map.entry("decapsulate", "decapsulate a key with {key}"),
            Map.entry("export", "export {key}"),
            Map.entry("digest", "hash the value of {key}"),
            Map.entry("fetch", "fetch {key}"),
            Map.entry("destroy", "destroy {key}"),
            Map.entry("retag", "change the label or tags of {key}"),
            Map.entry("state", "change the state of {key}"),
            Map.entry("rotate", "rotate {key}"),
            Map.entry("attributes", "change the uses or dates of {key}"),
            Map.entry("policy", "change the policy"),
            Map.entry("people", "change who has access"),
            Map.entry("change", "apply a change"),
            Map.entry("trust", "trust {key}"),
            Map.entry("template", "give {key} a template"),
            Map.entry("prune", "prune the audit log"),
            Map.entry("time", "set the token's time back"),
            Map.entry("pin", "change a PIN"),
            Map.entry("initialise", "initialise the token"),
            Map.entry("seal", "change the seals"));

    private Verbs() {}

    static Verb of(Entry entry) {
        if (entry.storesResult()) {
            return new Verb("stored the new key {key}", "store the new key {key}");
        }
        String operation = entry.isLease() ? entry.action() : entry.event().operation();
        // Copies that are not stored share one lease, which names none of them.
        if (entry.isLease()
                && operation.equals(AuditAction.OBJECT_COPY.name())
                && entry.objects().isEmpty()) {
            return new Verb("made a session copy of an object", "make a session copy of an object");
        }
        return LogFork.of(entry.event()).map(fork -> forked(entry, fork)).orElseGet(() -> recorded(operation));
    }

    private static Verb forked(Entry entry, LogFork fork) {
        Verb verb = recorded(AuditAction.LOG_FORK.name());
        String rest = ": " + fork.outcome().reason();
        return new Verb(
                (entry.text(LogFork.FIRST_RECORDED).isEmpty() ? "" : "repeated that it ") + verb.past + rest,
                verb.infinitive + rest);
    }

    /** The phrase after "asked to". */
    static String requested(String operation) {
        return REQUESTED.getOrDefault(operation, recorded(operation.toUpperCase(Locale.ROOT)).infinitive);
    }

    private static Verb recorded(String operation) {
        String name = operation.replaceAll("\\W", "");
        return RECORDED.getOrDefault(name, new Verb("performed " + name, "perform " + name));
    }

    private static Map<String, Verb> table(String lines) {
        return lines.lines()
                .map(line -> line.split(" +", 4))
                .collect(Collectors.toUnmodifiableMap(
                        row -> row[0], row -> new Verb(row[1] + " " + row[3], row[2] + " " + row[3])));
    }
}
