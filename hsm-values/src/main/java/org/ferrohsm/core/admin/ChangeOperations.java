// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.secret.SecretBytes;

/** Makes a token what a file declares, in one change (docs/spec/apply.md). */
public interface ChangeOperations {
    /** What the file refers to, such as a policy, under the reference as the file has it. */
    record Attachment(String reference, byte[] content) {}

    /**
     * A file for {@code ferrohsm apply}, with everything that is needed to read it.
     *
     * @param path absolute; it is never opened
     * @param serviceUrl the address of the HTTP service, for defaults; empty if it is unknown
     */
    record Declaration(String path, byte[] text, List<Attachment> attachments, String serviceUrl) {}

    /** A public key that came by invitation, and whose fingerprint the SO has confirmed. */
    record InvitedKey(String name, String person, byte[] key) {}

    /** How far to go. */
    enum Mode {
        /** Only compare the file with the token. */
        CHECK,
        /** Also try every step, and keep nothing. */
        DRY_RUN,
        APPLY
    }

    /**
     * What the caller wants.
     *
     * @param prune whether approvers, clients, credentials and webhooks that the file lacks are removed
     * @param again whether to ask anew for what somebody has denied, revoked or removed
     * @param account the service's account; if it is empty, credentials keep theirs, and new ones get {@code defaultAccount}
     */
    record Options(
            Mode mode,
            boolean prune,
            boolean again,
            Optional<String> account,
            String defaultAccount,
            List<InvitedKey> keys) {}

    /** Where a change stands. */
    enum Status {
        UNCHANGED,
        /** It would be made or requested, but the mode says not to. */
        PLANNED,
        /** A quorum cannot be met until more people have a key. */
        INCOMPLETE,
        PENDING,
        /** An approver has denied or revoked the request for this change. */
        DENIED,
        APPLIED
    }

    /** A person in the file who has no key yet, or no key file although one of their groups needs it. */
    record MissingPerson(String person, boolean needsKeyFile) {}

    /**
     * What a call has found or done.
     *
     * @param text the change; empty if there is none
     * @param notes what was left as it is, and why
     */
    record Outcome(
            Status status,
            Optional<byte[]> text,
            Optional<UUID> request,
            List<MissingPerson> missing,
            List<String> notes) {}

    /**
     * A file with a secret, which only {@code account} may read. For any other caller, {@code text} is empty. So is the account, for
     * a webhook that no change has made.
     */
    record ServiceFile(String name, String account, String text) {}

    /** Which JWTs stand for a client. The last three say where their key set is, and can be empty. */
    record JwtIdentity(
            String issuer,
            String subject,
            String audience,
            List<String> algorithms,
            String jwks,
            String jwksTokenFile,
            String ca) {}

    /** The everyday tasks (docs/use/everyday.md). */
    enum TaskKind {
        ADD_PERSON,
        REMOVE_PERSON,
        REPLACE_PERSON,
        ADD_PROJECT,
        REMOVE_PROJECT,
        RENEW
    }

    /**
     * A change that starts from what the token has, and needs no file of the whole token.
     *
     * @param name the person or the client; for a renewal, empty stands for all clients whose credentials end soon
     * @param successor who takes over the clients of a person who leaves
     * @param addition a file with only the new person, or with the new client and its keys
     * @param keepsKeys whether the keys of a project that is removed stay active
     * @param days how long new API tokens are valid
     */
    record Task(
            TaskKind kind,
            String name,
            Optional<String> successor,
            Optional<Declaration> addition,
            boolean keepsKeys,
            long days) {}

    /** An API token that a task has made. It cannot be shown again. */
    record ApiToken(String client, String secret, long expires) {
        @Override
        public String toString() {
            return "an API token of " + client;
        }
    }

    /**
     * What a task has found or done.
     *
     * @param apiTokensFor the clients that the change gives an API token
     * @param apiTokens empty unless this call has made the change
     */
    record TaskOutcome(Outcome outcome, List<String> apiTokensFor, List<ApiToken> apiTokens) {}

    /** A field of a {@link HeldItem}. */
    record Field(String name, List<String> values) {}

    /** Something in a token, with the kind, the name and the fields that it has in the text of a change. */
    record HeldItem(String kind, String name, List<Field> fields) {}

    /**
     * What a file can declare of a token. It has no secret.
     *
     * @param modules those of the policy, by their SHA-256
     * @param notes what is left out, and why
     */
    record Contents(String profile, List<HeldItem> items, List<Attachment> modules, List<String> notes) {}

    /**
     * For the daemon's officers: creates a token unless one has this label. It never changes a token that exists.
     *
     * @param userPin empty for a token without one
     * @return whether this call has created it
     */
    boolean createToken(String label, Optional<String> profile, SecretBytes soPin, SecretBytes userPin);

    /**
     * For the SO: takes back {@link #createToken}, unless the token has got an object, a policy, a person or a client since.
     *
     * @return whether the token is gone
     */
    boolean removeEmptyToken(long session);

    /** For an SO who is one of the daemon's officers: applies what the file says about the session's token. */
    Outcome apply(long session, Declaration declaration, Options options);

    /**
     * Like {@link #apply}, for a task. It ignores {@link Options#prune}. If it returns API tokens, it has not waited for the backup of
     * new keys: keep the tokens, and then call {@link KeyOperations#awaitSaved}.
     */
    TaskOutcome perform(long session, Task task, Options options);

    /** For an SO who is one of the daemon's officers: what the session's token has. */
    Contents contents(long session);

    /** For the SO: the files of the webhooks, and of the credentials that changes have made. */
    List<ServiceFile> files(long session);
}
