// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * Brings single keys back from a backup or an old store (docs/spec/recovery.md). The caller hands the source over as it is stored, and
 * the token opens it. All operations are for the daemon's officers, with a user's login.
 *
 * <p>{@code source} is what messages call the source. {@code secrets} opens one whose root key the store no longer has, and can be empty.
 */
public interface RecoveryOperations {
    /** An object's row in an old store. {@code columns} has every index column in order, empty if the row lacks it. */
    record StoredObject(UUID token, UUID id, long version, boolean isPrivate, byte[] sealed, List<byte[]> columns) {}

    /** An entry of a token in an old store. */
    record StoredEntry(UUID token, String name, byte[] value) {}

    /**
     * A private or secret key that the source has and the token lacks, as it would come back.
     *
     * @param kmipClient empty unless a KMIP client has created it
     * @param history what the store knows of its loss
     * @param obstacle why it cannot be recovered as it is
     */
    record MissingKey(
            UUID id,
            String name,
            long number,
            String type,
            String state,
            List<String> tags,
            String kmipClient,
            boolean wasDestroyed,
            String history,
            Optional<String> obstacle) {}

    /**
     * A page of what the token lacks.
     *
     * @param others how many of its objects are neither private nor secret keys
     * @param unreadable how many do not open with the token's keys
     * @param otherTokens the tokens of which the store lacks something too
     */
    record Missing(List<MissingKey> keys, long others, long unreadable, List<UUID> otherTokens, Optional<Long> next) {}

    /**
     * Which keys are to come back.
     *
     * @param label another name for them
     * @param asImport whether a key that was made or changed in a copy of the store is taken too, as an imported one
     */
    record Choice(List<UUID> keys, Optional<String> label, boolean asImport, String reason) {}

    /** The keys that have come back, and the words of the change. */
    record Recovered(List<UUID> keys, String text) {}

    /** Forgets what the application has handed over so far. */
    void begin(long session);

    /** Hands over the next part of a backup. The files of a place follow each other in the order of their names. */
    void addFile(long session, String source, byte[] part, boolean isLast, SecretBytes secrets);

    /** Hands over some rows of an old store, whose entry {@code root} is {@code root}. */
    void addRows(
            long session,
            String source,
            byte[] root,
            List<StoredObject> objects,
            List<StoredEntry> entries,
            SecretBytes secrets);

    /** The first page is that from 0. */
    Missing missing(long session, long from, boolean asImport);

    /**
     * Recovers, in one transaction, as many of the keys as one request can describe.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if the policy refuses, or until its administration has approved
     */
    Recovered recover(long session, Choice choice);
}
