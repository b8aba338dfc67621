// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** The programs and people that can use a token through the HTTP service (docs/spec/service.md). */
public interface ClientOperations {
    /** Something that a client can be allowed to do. The token's policy applies as well. */
    enum Right {
        SIGN,
        VERIFY,
        ENCRYPT,
        DECRYPT,
        REWRAP,
        WRAP,
        UNWRAP,
        /** Agree on a shared secret with ECDH or X25519. */
        DERIVE,
        /** Get the shared secret of an ML-KEM ciphertext. */
        DECAPSULATE,
        CREATE,
        ROTATE,
        DESTROY,
        /** Change the labels, tags and certificates of keys. */
        EDIT,
        /** Have JWTs of the token's issuers verified. */
        INTROSPECT,
        /** Read the policy and all approval requests, and submit signed votes. */
        REVIEW,
        /** Read the token's audit records. */
        AUDIT,
        /** Export the whole audit log, with the records of other tokens. */
        AUDIT_ALL,
        /** Fetch a backup of the whole store, which only its seals open. */
        BACKUP,
        /** Read metrics and the status. */
        MONITOR,
        /** Stop a key at once. No policy makes that wait, and the client cannot undo it. */
        SUSPEND,
        /** As the front of shared keys: have their shares dealt, and ask for shares of signatures. */
        COSIGN,
        /** Use PKCS#11 and the Java provider from another machine, within the other rights. */
        REMOTE,
        /** Have a secret decrypted for evidence of what a machine runs. It has no effect beside any other right than ENCRYPT. */
        RELEASE,
        /** Use KMIP, within the other rights. */
        KMIP,
        /** Create keys that are held for this client, and get their values. */
        FETCH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * A client and everything that it may do.
     *
     * @param owners the people who control it, and therefore cannot approve its requests
     * @param keys the labels of its keys; {@code *} matches any characters
     * @param issuers the issuers that it can get JWTs from
     * @param subjects patterns for the {@code sub} of those JWTs, besides its own name
     */
    record Client(
            String name,
            List<String> owners,
            List<Right> rights,
            List<String> keys,
            List<String> issuers,
            List<String> subjects) {
        /** What approvers must know before a client gets the right FETCH: held keys belong to a name, and outlast their client. */
        public static final String INHERITS = "it can fetch the keys of any earlier client with this name";

        /**
         * Why its right RELEASE has no effect, if so. Decrypting, unwrapping, exporting the key or choosing a cipher's mode would each
         * get the secret without evidence. Such a client can exist, because programs grant {@code Right.values()}.
         */
        public Optional<String> releaseConflict() {
            return rights.contains(Right.RELEASE)
                            && !List.of(Right.RELEASE, Right.ENCRYPT).containsAll(rights)
                    ? Optional.of(
                            "\"release\" goes with no other right than \"encrypt\", or the client would not need evidence: add a second client")
                    : Optional.empty();
        }

        /** What the labels of the keys that it creates over KMIP begin with: its first pattern that ends in its only *. */
        public Optional<String> kmipPrefix() {
            return keys.stream()
                    .filter(pattern -> pattern.endsWith("*") && pattern.indexOf('*') == pattern.length() - 1)
                    .findFirst()
                    .map(pattern -> pattern.substring(0, pattern.length() - 1));
        }

        /** Why its rights KMIP and FETCH cannot work, if so. Such a client can exist too. */
        public Optional<String> kmipConflict() {
            if (!rights.contains(Right.KMIP)) {
                return Optional.of("\"fetch\" works only over KMIP: allow \"kmip\" too")
                        .filter(why -> rights.contains(Right.FETCH));
            }
            return kmipPrefix().isPresent()
                    ? Optional.empty()
                    : Optional.of("\"kmip\" needs a pattern of keys that ends in its only *, such as " + name
                            + "/*: the client's keys get labels that begin like it");
        }
    }

    /**
     * What is public about a credential.
     *
     * @param certificate whether the service keeps it for the holder of a certificate or a JWT; otherwise it is an API token
     * @param expires in milliseconds since 1970
     * @param account the only account that can present it to the daemon
     */
    record CredentialInfo(String id, boolean certificate, long expires, Optional<String> account) {
        /** The account of programs on other machines. No process on a node has it. */
        public static final String REMOTE = "remote";

        /** Whether it is for PKCS#11 and Java over the network. */
        public boolean isRemote() {
            return account.filter(REMOTE::equals).isPresent();
        }

        private static final Pattern KMIP = Pattern.compile("kmip:([0-9a-f]{64}):(.+)");

        /** The {@code account} of a KMIP credential. No process has such an account. */
        public static String kmipAccount(String fingerprint, String service) {
            return "kmip:" + fingerprint + ":" + service;
        }

        /** The SHA-256 of the certificate, if this is a KMIP credential. */
        public Optional<String> kmipCertificate() {
            return account.map(KMIP::matcher).filter(Matcher::matches).map(parts -> parts.group(1));
        }

        private static final Pattern NAMED = Pattern.compile(" \\(it is \\w+ of the client \\S+, valid until ");

        /** What a refusal because of its age says of it. */
        public String namedAfterExpiry(String client) {
            return " (it is " + id + " of the client " + client + ", valid until "
                    + Instant.ofEpochMilli(expires).truncatedTo(ChronoUnit.SECONDS) + ")";
        }

        /** Whether a failure is such a refusal. */
        public static boolean isExpiry(HsmException failure) {
            return failure.fault() == Fault.PIN_INCORRECT
                    && NAMED.matcher(String.valueOf(failure.getMessage())).find();
        }

        /** The account that must present it, whatever its kind. */
        public Optional<String> presenter() {
            return account.map(KMIP::matcher)
                    .filter(Matcher::matches)
                    .map(parts -> parts.group(2))
                    .or(() -> account);
        }
    }

    /** A client with its credentials. */
    record ClientInfo(Client client, List<CredentialInfo> credentials) {}

    /** A new credential. The token does not keep the secret. */
    record NewCredential(CredentialInfo info, String secret) {}

    /**
     * Evidence for which keys are released to a client.
     *
     * @param text an evidence file (docs/spec/attestation.md)
     * @param until in milliseconds since 1970
     */
    record EnrolledEvidence(String name, String text, Optional<Long> until) {}

    /**
     * A program on another machine that has an application on a node.
     *
     * @param credential the id of the one that its newest connection has shown
     * @param program what it calls itself
     * @param since when it came to this node, in milliseconds since 1970
     * @param connections 0 while the node keeps its session objects for its return
     */
    record ConnectedProgram(
            String client,
            String credential,
            String program,
            String address,
            long since,
            long connections,
            long sessions) {}

    /** The programs on one node. */
    record Connections(String node, List<ConnectedProgram> programs) {}

    /**
     * A name that selects a token: callers are taken to the token that has it, and so are those who verify an issuer's JWTs.
     *
     * @param name a JWT's subject, a certificate's alternative name, or an issuer's name or URL
     * @param issuer empty except for a JWT, like {@code audience}
     */
    record Identity(Kind kind, String name, String issuer, String audience) {
        /** Where the name stands. */
        public enum Kind {
            JWT,
            CERTIFICATE,
            ISSUER
        }

        public static Identity ofJwt(String issuer, String subject, String audience) {
            return new Identity(Kind.JWT, subject, issuer, audience);
        }

        /** It has no CA, because several can vouch for one certificate. */
        public static Identity ofCertificate(String alternativeName) {
            return new Identity(Kind.CERTIFICATE, alternativeName, "", "");
        }

        public static Identity ofFingerprint(String sha256) {
            return ofCertificate("sha256:" + sha256);
        }

        public static Identity ofIssuer(String nameOrUrl) {
            return new Identity(Kind.ISSUER, nameOrUrl, "", "");
        }

        @Override
        public String toString() {
            return switch (kind) {
                case JWT -> "the JWT subject " + name + " of " + issuer + " for " + audience;
                case CERTIFICATE -> "the certificate name " + name;
                case ISSUER -> "the issuer " + name;
            };
        }
    }

    /**
     * An identity that a token has, or has had.
     *
     * @param inUse whether a valid credential or an issuer has it now
     * @param sharedWith the labels of other tokens that got it too, from a release that allowed that
     */
    record IdentityInfo(String id, Identity identity, boolean inUse, List<String> sharedWith) {}

    /** For the daemon's officers. */
    List<ClientInfo> list(long session);

    /** For the daemon's officers: the token's network clients on this node. */
    Connections connections(long session);

    /** For the SO: adds a client, or replaces one. Removing an owner, or the need for evidence, revokes all its credentials. */
    void put(long session, Client client, boolean replace);

    /** For the SO: removes a client, without waiting for approval. */
    void remove(long session, String name);

    /** Creates an API token. It is for the SO, or an owner who has logged in by name. */
    NewCredential createCredential(long session, String client, long days);

    /** Creates a credential for PKCS#11 and Java over the network. The client must have the right {@code remote}. */
    NewCredential createRemoteCredential(long session, String client, long days);

    /**
     * Creates a credential that the service keeps for one certificate of a client that has the right {@code kmip}. It opens nothing but KMIP.
     *
     * @param fingerprint the certificate's SHA-256, in lower-case hexadecimal
     * @param expires when the certificate does, in milliseconds since 1970
     */
    NewCredential createKmipCredential(long session, String client, String fingerprint, long expires, String account);

    /** For the SO, or an owner who has logged in by name. */
    void revokeCredential(long session, String client, String id);

    /** For the daemon's officers. */
    List<EnrolledEvidence> evidence(long session, String client);

    /** For the SO. The client must have the right {@code release}. */
    void addEvidence(long session, String client, EnrolledEvidence evidence);

    /** For the SO, without waiting for approval. */
    void removeEvidence(long session, String client, String name);

    /** For the daemon's officers. */
    List<IdentityInfo> identities(long session);

    /** For the daemon's officers, with a user's login: a sentence for each group of held keys that their client cannot fetch. It reads all keys. */
    List<String> unfetchableKeys(long session);

    /** For the SO: lets other tokens have an identity that this one no longer uses. */
    void releaseIdentity(long session, String id);

    /**
     * Fails if the caller for whom the service is about to use a credential belongs to another token.
     *
     * @param bound the identity in the credential's file
     * @param others those that the caller's JWT or certificate has besides
     */
    void checkCaller(String credential, Identity bound, List<Identity> others);
}
