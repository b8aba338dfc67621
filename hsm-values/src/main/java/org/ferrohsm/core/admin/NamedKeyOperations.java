// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.attribute.Template;

/**
 * Keys by name, with all their versions (docs/spec/named-keys.md). An object's id is its CKA_UNIQUE_ID, and handles are the
 * calling application's. Without a user login, only public objects are seen.
 */
public interface NamedKeyOperations {

    /** How many objects {@link #locate} accepts at once. */
    int MAX_LOCATED = 256;

    /** A public key or a certificate. {@code hidden} means that it is in the archive or the trash. */
    record Part(UUID id, long handle, long objectClass, String label, boolean hidden) {}

    /** A private or secret key, with its public key and its current certificate. A copy that has none shows its original's. */
    record Version(
            long number,
            UUID id,
            long handle,
            String label,
            String state,
            Optional<Part> publicKey,
            Optional<Part> certificate) {

        /** Whether it is in the archive or the trash. */
        public boolean isHidden() {
            return state.equals("archived") || state.equals("trashed");
        }
    }

    /**
     * Everything that has one name. All lists are empty if nothing has it.
     *
     * @param versions lowest number first, including those in the archive and the trash
     * @param current the version that protects new data. Empty if the newest is gone, or if a clash leaves it open
     * @param loose public keys and certificates with this label that belong to no key, oldest first
     * @param clashes a sentence for each thing that is wrong with the name, and what mends it
     */
    record NamedKey(
            String name, List<Version> versions, Optional<Version> current, List<Part> loose, List<String> clashes) {}

    /** Some keys, and where to continue. A page can be empty and still have a successor. */
    record Page(List<NamedKey> keys, Optional<Long> next) {}

    /** A stored object. {@code number} is 0 unless it is a private or secret key, and a visible certificate has no state. */
    record Found(String name, long number, UUID id, long handle, long objectClass, String label, String state) {}

    /** What a change does to one version, or to a loose part. */
    enum Action {
        ADD,
        /** The name already has the key that was to be added. */
        PRESENT,
        /** The version stops being the current one, or gets the label that its number calls for. */
        RELABEL,
        SUSPEND,
        RESUME,
        RETIRE,
        COMPROMISE,
        ARCHIVE,
        RECALL,
        TRASH,
        RESTORE,
        DESTROY,
        RENAME,
        RETAG,
        CERTIFY,
        UNCERTIFY,
        /** The version falls below the minimum for decryption. */
        DISABLE,
        ENABLE,
        /** The period of automatic rotation changes. */
        SCHEDULE,
        /** A KMIP client puts its new key in use. */
        ACTIVATE,
        /** A KMIP client changes its name or its attributes for the key. */
        ANNOTATE
    }

    /**
     * One effect of a change. {@code name} differs from the key's if this is a copy that shares its state.
     *
     * @param number 0 for a loose part
     * @param id empty for a key that has not been generated yet
     * @param label the label afterwards
     * @param parts the public keys and certificates that it also changes or stores
     */
    record Effect(Action action, String name, long number, Optional<UUID> id, String label, List<UUID> parts) {}

    /**
     * What a change would do, or has done. {@code text} says it in the imperative, as approvers and the audit log get it: "destroy
     * version 2 of 3 of orders, with its public key and certificate". It is empty if there is nothing to do.
     *
     * @param digest makes {@link #apply} refuse to do anything else
     */
    record Plan(List<Effect> effects, String text, String digest) {

        public boolean has(Action action) {
            return effects.stream().anyMatch(effect -> effect.action() == action);
        }
    }

    /**
     * A change that has been made.
     *
     * @param key the key afterwards, under its new name if it was renamed
     * @param version the version that was added or found present, or else the newest that was named, if it still exists
     */
    record Outcome(Plan plan, NamedKey key, Optional<Version> version) {}

    /** The key that has this name, or a version with this label. */
    NamedKey read(long session, String label);

    /** The key to which a stored key or certificate belongs. An object without a label is a key of its own. */
    NamedKey readOf(long session, UUID object);

    /** All keys, and the names that only loose parts have. The first page is that from 0. */
    Page list(long session, long from);

    /** A text that stays the same only while no stored object changes, nor the login. A listing that began after it is good for that long. */
    String stamp(long session);

    /** A certificate in DER, followed by the issuers that were stored with it. */
    List<byte[]> chain(long session, UUID certificate);

    /** The handle of a version's public key. If none is stored, this creates a session object that can only verify. */
    long verifier(long session, UUID version);

    /**
     * For each template of C_CreateObject, the stored keys or certificates of its class that have the same value, whatever their
     * label and state. The list is empty for other objects, and for templates that the token would refuse. It never has a
     * secret that a KMIP client has registered, which may be a password.
     */
    List<List<Found>> locate(long session, List<Template> objects);

    /** The private keys, public keys and certificates with this SubjectPublicKeyInfo, whatever their label and state. */
    List<Found> withPublicKey(long session, byte[] publicKeyInfo);

    /**
     * Checks a stored key or certificate that was found by its label.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if the label belongs to a protected name, and the object does not
     */
    void requireOwn(long session, UUID object);

    /** For everything with this object's name, a sentence on each way in which it intrudes on a protected key, and what mends it. */
    List<String> inspect(long session, UUID object);

    /** Ends the protection of a name whose keys are gone. It needs the approval of the policy's administration. */
    void unreserve(long session, String name);

    /** What {@link #apply} would do now. It refuses what that would, except for lack of approval, and changes nothing. */
    Plan plan(long session, NamedChange change);

    /**
     * Makes a change in one transaction, or none of it.
     *
     * @param digest that of the plan which was shown, or empty
     * @throws org.ferrohsm.core.fault.HsmException KEY_HANDLE_INVALID if nothing fits the target; TEMPLATE_INCOMPLETE if several versions
     *     do; OPERATION_ACTIVE if the key has changed meanwhile, or the new name is taken; FUNCTION_REJECTED if the policy
     *     refuses or approval is needed
     */
    Outcome apply(long session, NamedChange change, String digest);

    /** The signature of each file by a version, in their order. See {@link KeyAction.SignFiles}. */
    List<byte[]> signFiles(
            long session, UUID version, SignatureFormat format, String hash, boolean pss, List<FileInput> files);

    /** A version's OpenPGP certificate in ASCII armor, if it has one. */
    Optional<String> openPgpCertificate(long session, UUID version);

    /** Stores a version's OpenPGP certificate, and returns it in ASCII armor. See {@link KeyAction.CertifyOpenPgp}. */
    String certifyOpenPgp(long session, UUID version, String userId, byte[] imported, boolean replace);

    /** Has the primary key of a version's OpenPGP certificate make a change, and returns the certificate in ASCII armor. */
    String changeOpenPgp(long session, UUID version, OpenPgpChange change);

    /** When a key of the OpenPGP certificate with this fingerprint expires, in seconds since 1970. */
    record OpenPgpExpiry(String fingerprint, long expires) {
        /** How long before that a warning is due. Users need time to fetch the renewed certificate. */
        public static final Duration NOTICE = Duration.ofDays(30);
    }
}
