// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The keys of KMIP clients, which know them by id (docs/spec/kmip.md). Every operation needs the right {@code kmip}.
 *
 * <p>KEY_HANDLE_INVALID means that the client has no such key, or that it is in the trash. No other failure has that fault. A call that
 * needs approval fails with its request, and succeeds when it is repeated.
 */
public interface KmipOperations {
    int MAX_ATTRIBUTES = 64;

    /** A SYMMETRIC_KEY that is registered with this attribute can have any length. The token keeps its bytes, and never uses it. */
    String STATED_ALGORITHM = ":algorithm";

    /** AES keys, secrets without a use, and the halves of an RSA key. */
    enum Kind {
        SYMMETRIC_KEY,
        SECRET_DATA,
        PRIVATE_KEY,
        PUBLIC_KEY
    }

    /** A suspended key shows as active, and an archived one as deactivated. */
    enum State {
        PRE_ACTIVE,
        ACTIVE,
        DEACTIVATED,
        COMPROMISED,
        DESTROYED
    }

    /** An attribute that the token only keeps and compares. A name can occur several times. */
    record Attribute(String name, byte[] value) {}

    /** What a client says about a key. */
    record Details(Optional<String> name, List<Attribute> attributes) {}

    /**
     * A key without its value. Times are in milliseconds since 1970, or 0 if they are unknown.
     *
     * @param revision changes with every change
     * @param held whether it was created to be fetched
     * @param otherHalf the id of a private key's public key, or the reverse
     */
    record ManagedObject(
            UUID id,
            long revision,
            Kind kind,
            long bits,
            boolean held,
            long created,
            State state,
            long stateSince,
            Details details,
            Optional<UUID> otherHalf) {}

    /** {@code value} is a secret's bytes, a private key's PKCS#8 or a SubjectPublicKeyInfo. */
    record Fetched(ManagedObject object, byte[] value) {}

    /** Matches the keys that have all of this. */
    record Query(Details details, Optional<Kind> kind, Optional<State> state) {}

    /** One page of the matches, which are in the order of their creation. */
    record Located(List<UUID> ids, long total) {}

    /** CBC, CBC_PKCS5 and GCM are for AES. GCM has a tag of 16 bytes, and OAEP uses its hash for MGF1 too. */
    enum Mode {
        CBC,
        CBC_PKCS5,
        GCM,
        OAEP_SHA1,
        OAEP_SHA256,
        OAEP_SHA384,
        OAEP_SHA512
    }

    /** Plaintext or ciphertext, which for GCM ends with the tag. For an empty {@code iv}, encryption makes one if the mode has any. */
    record CipherData(byte[] data, byte[] iv) {}

    /**
     * Generates a pre-active SYMMETRIC_KEY, or a PRIVATE_KEY with its public key. It is held for a client that has the right
     * {@code fetch}, and otherwise never leaves the token. A name that is in use gives the reason LABEL_TAKEN.
     */
    ManagedObject create(String credential, Kind kind, long bits, Details details);

    /** The same for an RSA key whose halves have different details. Returns the private key. */
    ManagedObject createPair(String credential, long bits, Details ofPrivate, Details ofPublic);

    /** The same for a SYMMETRIC_KEY or SECRET_DATA with this value. It needs {@code fetch}, or the client could never get it back. */
    ManagedObject register(String credential, Kind kind, byte[] value, Details details);

    ManagedObject describe(String credential, UUID id);

    /** Searches the keys that the client has created. A name also finds any other key that has it as its label, after the prefix. */
    Located locate(String credential, Query query, long offset, long limit);

    /** Hands out a held key once the record of that is durable. A public key needs no further right. */
    Fetched fetch(String credential, UUID id);

    /** Gives a key that the client has created another state, unless it has it. A transition that KMIP lacks gives WRONG_STATE. */
    void changeState(String credential, UUID id, State state, String reason);

    /** Replaces the details, or gives the reason KEY_CHANGED if the key no longer has this {@code revision}. */
    void edit(String credential, UUID id, long revision, Details details);

    /** RSA takes the id of either half. */
    CipherData encrypt(String credential, UUID id, Mode mode, CipherData plaintext, byte[] associatedData);

    byte[] decrypt(String credential, UUID id, Mode mode, CipherData ciphertext, byte[] associatedData);
}
