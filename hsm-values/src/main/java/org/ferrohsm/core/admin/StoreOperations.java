// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The store as a whole. Except for {@link #location}, {@link #differingSettings} and {@link #remnants}, operations without a credential are for the daemon's officers. */
public interface StoreOperations {
    /** A fact about the database, if there are any: how many anchors lie in its folder. */
    String ANCHORS_IN_FOLDER = "anchors in its folder";

    /** The store's URL and the path of its seal key, as the process that has them open sees them. */
    record Location(String store, String sealKey) {}

    /** The result of reading all objects of a token. */
    record TokenCheck(long slot, String label, long objects, Optional<String> problem) {}

    /** A name and its value. */
    record Fact(String name, String value) {}

    /** A setting, without what could be a secret. */
    record ShownSetting(String name, String value, boolean isSet) {}

    /**
     * The process that has the store open.
     *
     * @param database what {@code ferrohsm store status} says of the database
     * @param engines the version of each usable engine
     */
    record Installation(
            String node,
            String version,
            String java,
            List<ShownSetting> settings,
            List<Fact> database,
            List<Fact> engines) {}

    Location location();

    /** For anybody: the keys of those lines {@code key=value} for which the process that has the store open has another value. */
    List<String> differingSettings(List<String> lines);

    /** A jar of the installation or of the engine, and its digest in hex. */
    record JarDigest(String name, String sha256) {}

    /**
     * The results of all self-tests.
     *
     * @param engine "default", or the name and version of the FIPS module
     * @param certificate the number of the CMVP certificate that covers exactly that module's jar
     * @param checks one for each algorithm, and "jars" if the installation lists its jars' digests
     */
    record SelfTestReport(
            String engine,
            Optional<String> certificate,
            List<ServiceOperations.CheckResult> checks,
            List<JarDigest> jars) {}

    /** Runs all self-tests in the process that has the store open. A wrong result stops that process's tokens. */
    SelfTestReport selfTest();

    Installation installation();

    /** Reads every token and object, which takes seconds for a million. */
    List<TokenCheck> check();

    /** Why secrets that this node has erased may still be in the store's files, and what removes them; empty if they are gone. */
    Optional<String> remnants();

    /** Removes from the store's files what any process has erased, and returns {@link #remnants}. */
    Optional<String> flush();

    /** A place of {@code backup.to}. {@code isBesideStore} says that it is on the store's own file system, and {@code notices} are about chains that only the owner can delete. */
    record BackupPlace(
            String name,
            boolean isBesideStore,
            Optional<String> problem,
            Optional<Long> failingSince,
            List<String> notices) {}

    /**
     * The private and secret keys of all tokens that are in no backup.
     *
     * @param since when the oldest was stored, in milliseconds since 1970
     * @param waits whether new keys wait for a place
     */
    record Unsaved(long keys, Optional<Long> since, long ofKmipClients, boolean waits, List<BackupPlace> places) {}

    /** Counts the keys that are in no backup, for a client with the right {@code monitor}. */
    Unsaved monitorUnsaved(String credential);

    /** For anybody: gives a place of {@code backup.to} two seconds to save all changes of keys and rights, and returns a warning if none has. */
    Optional<String> saveChanges();

    /** For the store's owner: the daily work, which needs no PIN and opens no request. */
    Maintenance maintain();

    /** For the store's owner: prunes the log, and puts the archive into the places of {@code backup.to}. */
    Maintenance.Archive archiveLog();

    /** For the store's owner: compares the store with its anchors and places, and returns the first history on which a person has to decide. */
    Optional<OtherHistory> otherHistory();

    /**
     * For the store's owner: takes that history or sets it aside, and ends all open requests.
     *
     * @param sessions one with a user's login for each of {@link OtherHistory#logins}
     * @return whether another history still waits
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED until each token's administration has approved, if it has to
     */
    boolean resume(String history, OtherHistory.Choice choice, List<Long> sessions);

    /** Makes a backup for {@link #readBackup}, in place of any that was not read to its end, and returns its length. */
    long createBackup();

    /** The next part of the backup; empty at its end. */
    byte[] readBackup();

    /** A backup that the daemon keeps for a client of the HTTP service. */
    record StagedBackup(UUID id, long length) {}

    /** For a client with the right {@code backup}: makes one, in place of any other that this client has yet to read. */
    StagedBackup stageBackup(String credential);

    /** The next part of that backup; empty at its end. */
    byte[] readStagedBackup(String credential, UUID id);

    /** Frees its space, if it is still there. Only the application that has staged it can name it. */
    void discardStagedBackup(UUID id);
}
