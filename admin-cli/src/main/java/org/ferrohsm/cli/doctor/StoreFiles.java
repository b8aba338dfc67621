// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.platform.Access;
import org.ferrohsm.platform.Feature;
import org.ferrohsm.platform.Host;

/** Looks at the files of a store and its seal key from outside: are they there, and who may read them? */
public final class StoreFiles {
    private static final String SQLITE = "sqlite:";

    private static final Pattern NETWORK = Pattern.compile(
            "nfs4?|cifs|smb3|smbfs|afpfs|webdav|9p|afs|ceph|lustre|gfs2|ocfs2|fuse\\.(sshfs|glusterfs|s3fs|rclone)");

    private final HsmConfig config;

    public StoreFiles(HsmConfig config) {
        this.config = config;
    }

    /** Whether the store has been made. One that is no file is always there. */
    public boolean exist() {
        return !config.store().startsWith(SQLITE) || Files.exists(database());
    }

    /** Which configuration was read. */
    public Finding configuration() {
        return Findings.ok(
                "configuration", config.file() == null ? "none, all defaults" : String.valueOf(config.file()));
    }

    /** For a command that uses no daemon. If the machine has one, everything else that is found is about another store. */
    public Optional<Finding> withoutDaemon() {
        if (!Host.has(Feature.DAEMON)
                || config.isSet(ConfigKey.STORE)
                || config.value(ConfigKey.MODE).equals("embedded")) {
            return Optional.empty();
        }
        // A folder that this account cannot enter may have a socket too.
        return config.daemonSockets().stream()
                .filter(socket -> !Files.notExists(socket))
                .findFirst()
                .map(
                        socket -> Findings.warning(
                                "daemon",
                                "the daemon at " + socket
                                        + " does not serve this account, so its tokens are not checked, and programs use "
                                        + config.store(),
                                "start the daemon, and list this account in its daemon.allow; or, to keep a store of your own, name it in the setting store"));
    }

    /** Everything found. */
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();

        if (config.isDropIn()) {
            // Its files are meant to be shared and copied.
            return findings;
        } else if (config.isStoreRemote()) {
            findings.addAll(connection());
        } else if (config.values().isStoreInMemory()) {
            findings.add(Findings.warning(
                    "store",
                    config.store() + " disappears when its process ends",
                    "set store to sqlite:PATH if you want to keep keys"));
        } else if (Files.exists(database())) {
            findings.add(permissions("store file", database()));
            volume(database()).ifPresent(findings::add);
        } else {
            findings.add(place("store file", database()));
        }
        if (!config.uses(ConfigKey.SEAL_KEY_FILE) || hasOtherSeals()) {
            return findings;
        }
        Path seal = config.sealKeyFile();
        if (Files.exists(seal)) {
            findings.add(permissions("seal key", seal));
        } else if (exist()) {
            findings.add(Findings.error(
                    "seal key",
                    seal + " is missing: the store cannot be opened",
                    "restore this store's seal key, or set seal.key.file to its path"));
        } else {
            findings.add(place("seal key", seal));
        }
        return findings;
    }

    private boolean hasOtherSeals() {
        try {
            return new HsmSeals(config)
                    .peek()
                    .filter(entry -> !entry.hasOnlyDefaultSeal())
                    .isPresent();
        } catch (HsmException e) {
            // The check of the store reports this.
            return false;
        }
    }

    private List<Finding> connection() {
        List<Finding> findings = new ArrayList<>();
        if (config.store().matches(".*[?&]sslmode=(require|disable).*")) {
            findings.add(Findings.warning(
                    "database",
                    "the server's certificate is not checked, so an impostor could hide that a key was destroyed",
                    "remove sslmode from the store's URL, and set sslrootcert"));
        }
        if (config.store().contains("accept-loss=true")) {
            findings.add(Findings.warning(
                    "database",
                    "the store is used even if it has lost commits",
                    "remove accept-loss from the store's URL"));
        }
        return findings;
    }

    private Path database() {
        return Path.of(config.store().substring(config.store().indexOf(':') + 1));
    }

    private static Optional<Finding> volume(Path file) {
        try {
            // Windows names a share's file system as the server does, but its real path begins with the server.
            boolean isShare = file.toRealPath().toString().startsWith("\\\\");
            return volume(file, isShare ? "smb3" : Files.getFileStore(file).type());
        } catch (IOException e) {
            // Without a mount table, as in a chroot, there is no way to tell.
            return Optional.empty();
        }
    }

    /** SQLite's write-ahead log needs memory that all its users share, and SQLite does not check that. */
    static Optional<Finding> volume(Path file, String type) {
        return NETWORK.matcher(type).matches()
                ? Optional.of(Findings.warning(
                        "store volume",
                        file + " is on a network file system (" + type + "): using it from two machines damages it",
                        "move the store to a local disk, and set store to its new path"))
                : Optional.empty();
    }

    private static Finding permissions(String check, Path file) {
        if (!Files.isReadable(file)) {
            return Findings.error(check, file + " cannot be read", "run this as the file's owner");
        }
        try {
            Access access = Access.of(file);
            String mode = file + ", " + access.description();
            if (access.isWithin(Access.Limit.PRIVATE)) {
                return Findings.ok(check, mode);
            }
            return Findings.warning(
                    check,
                    mode + ": other users may be able to access it",
                    access.remedy(Access.Limit.PRIVATE, ShellCommand.quote(file)));
        } catch (IOException | UnsupportedOperationException e) {
            return Findings.error(check, file + ": " + e.getMessage(), "move it to a local file system");
        }
    }

    private static Finding place(String check, Path file) {
        Path folder = file.toAbsolutePath().getParent();
        while (folder != null && !Files.exists(folder)) {
            folder = folder.getParent();
        }
        if (folder != null && Files.isWritable(folder) && Files.isDirectory(folder)) {
            return Findings.ok(check, file + " will be created on first use");
        }
        return Findings.error(
                check,
                file + " does not exist and cannot be created in " + folder,
                "create the folder and make it writable for this user, or configure another path");
    }
}
