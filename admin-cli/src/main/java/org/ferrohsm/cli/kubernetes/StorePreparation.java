// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.store.SealSecrets;
import org.ferrohsm.cli.store.StoreRestore;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.boot.BackupPlaces;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * Makes sure that there is a store, and that the daemon has its seal. It can be killed at any moment and run again, also in
 * several pods at once: a seal's secret is in Kubernetes before any store depends on it.
 */
record StorePreparation(Release release, HsmConfig config, Folders folders, Consumer<String> log) {
    private static final String CREDENTIAL = SealSecrets.CREDENTIAL;

    void run(Plan plan) {
        new NameRecord(release, plan.platform()).requireUnchanged();
        // In this order, so that a store that another pod is creating is never taken for a lost one.
        Status status = release.status();
        Resource pins = release.read(release.secret(plan.pins()));
        boolean isEmpty = new HsmSeals(config).peek().isEmpty();
        if (isEmpty) {
            requireNotLost(plan, status, pins);
        } else if (plan.restore().isEmpty() || plan.restore().equals(status.get(Status.RESTORED))) {
            requireNotLeft(status);
        } else if (!plan.restore().equals(status.get(Status.RESTORING))) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the store is not empty, so " + plan.restore()
                            + " was not restored: remove the value restore, or use a new volume or database");
        }
        handOverCredential(plan.seal(), isEmpty && plan.restore().isEmpty());
        if (isEmpty && plan.restore().isEmpty()) {
            create(plan.seal());
        } else if (isEmpty) {
            restore(plan.restore());
        }
        release.note(Map.of(Status.STORE, kindOfStore()));
        moveAuditKeys();
    }

    private static void requireNotLost(Plan plan, Status status, Resource pins) {
        // Setup creates them only for an existing store. In a new namespace, they are the only trace of that.
        boolean hasOldPins = !plan.pins().provided() && !pins.version().isEmpty();
        if (plan.restore().isEmpty() && (status.has(Status.TOKEN) || hasOldPins)) {
            throw new CliException(
                    ExitCode.DAMAGED,
                    "the store is empty, but this release has had the token "
                            + (status.has(Status.TOKEN) ? status.get(Status.TOKEN) : "whose PINs are in the " + pins)
                            + ": bring back its volume or database, or set the value restore."
                            + " To begin without its keys, delete the " + status.map()
                            + (hasOldPins ? ", and delete the " + pins + " or name it in pins.secret" : ""));
        }
        if (status.has(Status.RESTORED) && plan.restore().equals(status.get(Status.RESTORED))) {
            throw new CliException(
                    ExitCode.DAMAGED,
                    "the store is empty, but has been in use since " + plan.restore()
                            + " was restored: bring back its volume or database, name a newer backup, or delete the "
                            + status.map() + " to restore this one again");
        }
    }

    /** After a move, the old store is still there and the same seal opens it. A rollback or forgotten values lead back to it. */
    private void requireNotLeft(Status status) {
        String last = status.get(Status.STORE);
        if (status.has(Status.TOKEN) && !last.isEmpty() && !last.equals(kindOfStore())) {
            throw new CliException(
                    ExitCode.USAGE,
                    "this release last used " + last + ", so the store in " + kindOfStore()
                            + " may lack keys and revocations: correct the value postgres, or delete the "
                            + status.map() + " to use this store anyway");
        }
    }

    private String kindOfStore() {
        return config.isStoreRemote() ? "PostgreSQL" : "SQLite";
    }

    /** Through memory, because a Secret that has just been created takes a minute to show in a mount. */
    private void handOverCredential(Plan.Seal seal, boolean isNewStore) {
        Cluster.Name name = release.secret(seal.secret());
        boolean isNeeded = seal.type().equals("credential");
        Resource secret = isNeeded && isNewStore && !seal.secret().provided()
                ? release.createOnce(name, () -> Map.of(CREDENTIAL, SealSecrets.newCredential()))
                : release.read(name);
        byte[] credential = secret.bytes(CREDENTIAL);
        if (credential.length > 0) {
            Folders.write(Path.of(config.value(ConfigKey.SEAL_CREDENTIALS_FOLDER), CREDENTIAL), credential);
        } else if (isNeeded) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "the seal is missing: create the " + name + " with your copy of " + CREDENTIAL
                            + ", or set seal.type to another seal of this store");
        }
    }

    private void create(Plan.Seal seal) {
        HsmSeals seals = new HsmSeals(config);
        Resource shares = seal.type().equals("shares")
                ? release.createOnce(release.secret("shares"), () -> newShares(seal))
                : Resource.empty(release.secret("shares"));
        try (SecretBytes secret = lines(shares)) {
            seals.initialize(seal.type(), Optional.of(seal.type()), secret, Hsm.actor());
            log.accept("Created the store with the seal " + seal.type() + ".");
        } catch (HsmException e) {
            if (seals.peek().isEmpty()) {
                throw Hsm.openFailure(e);
            }
            log.accept("Another pod has created the store.");
        }
    }

    private static Map<String, byte[]> newShares(Plan.Seal seal) {
        Map<String, byte[]> data = new TreeMap<>();
        SealSecrets.newShares(seal.threshold(), seal.shares())
                .forEach(share -> data.put("share-" + (data.size() + 1), share));
        return data;
    }

    private static SecretBytes lines(Resource shares) {
        return SealSecrets.lines(shares.data().values());
    }

    /** {@code backup} is a place, or the name of a file in the claim. */
    private void restore(String backup) {
        boolean isPlace = BackupPlaces.isRemote(backup) || backup.startsWith("/");
        Path file = folders.backups().resolve(backup);
        if (!isPlace && !Files.isRegularFile(file)) {
            throw new CliException(ExitCode.NOT_FOUND, "restore.claim has no file " + backup + "; " + newestBackups());
        }
        if (backup.startsWith("/") && !Files.isDirectory(file)) {
            throw new CliException(ExitCode.NOT_FOUND, "the place " + backup + " does not exist: mount its volume");
        }
        release.note(Map.of(Status.RESTORING, backup));
        StoreRestore restore = new StoreRestore(config, isPlace ? backup : file.toString(), Selection.LATEST, false);
        try (SecretBytes shares = lines(release.read(release.secret("shares")))) {
            restore.run(
                    shares,
                    config.storeFile()
                            .map(Path::getParent)
                            .filter(Files::isDirectory)
                            .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir"))),
                    (done, total) -> {});
        }
        restore.lines().forEach(log);
    }

    private String newestBackups() {
        try (Stream<Path> files = Files.list(folders.backups())) {
            return files.filter(file -> file.toString().endsWith(".backup"))
                    .sorted(Comparator.comparingLong(
                                    (Path file) -> file.toFile().lastModified())
                            .reversed())
                    .limit(5)
                    .map(file -> String.valueOf(file.getFileName()))
                    .collect(Collectors.joining(", ", "its newest backups are: [", "]"));
        } catch (IOException e) {
            return "it cannot be listed: " + e;
        }
    }

    /** A new log's key is written to the volume, so that no crash can lose it on its way. */
    private void moveAuditKeys() {
        Map<String, byte[]> keys = Folders.read(config.auditKeyFolder());
        keys.entrySet().removeIf(file -> !file.getKey().endsWith(".key") || file.getValue().length == 0);
        if (!keys.isEmpty()) {
            Resource secret = release.change(release.secret("audit-key"), found -> {
                Map<String, byte[]> all = found.data();
                all.putAll(keys);
                return found.withData(all);
            });
            Folders.fill(config.auditKeyFolder(), Map.of());
            log.accept("The audit log's verification key is in the " + secret
                    + ": give it to whoever checks the log, and delete it.");
        }
    }
}
