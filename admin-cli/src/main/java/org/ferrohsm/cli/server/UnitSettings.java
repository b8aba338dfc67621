// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.cli.store.SealSecrets;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.boot.BackupPlaces;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.seal.provider.SealProviders;

/** What a configuration needs beyond the sandboxes of the shipped units, as lines under {@code [Service]}. */
record UnitSettings(Layout layout, HsmConfig config, Wanted wanted, String sealType, String heap) {
    private static final int FIRST_UNPRIVILEGED = 1024;
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})/?$");
    private static final String WRITABLE = "ReadWritePaths=";

    /** {@code checksCredential} says whether the machine gets {@link Credential#unit}. */
    List<String> ofDaemon(boolean checksCredential) {
        List<ConfigText> seals = wanted.configsIn(config.values().path(ConfigKey.SEAL_FOLDER));
        List<String> lines = new ArrayList<>();
        if (needsNetwork(seals)) {
            lines.addAll(List.of("PrivateNetwork=no", "RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6"));
        }
        if (needsTpm()) {
            lines.addAll(List.of("PrivateDevices=no", "DeviceAllow=/dev/tpmrm0 rw", "SupplementaryGroups=tss"));
            if (seals.stream().anyMatch(seal -> seal.get("evidence").equals("nitro-tpm"))) {
                lines.add("DeviceAllow=/dev/tpm0 rw");
            }
        }
        if (needsCredential()) {
            Path file = checksCredential ? layout.checkedCredential() : layout.credential();
            lines.add("LoadCredentialEncrypted=" + SealSecrets.CREDENTIAL + ":" + file);
            if (checksCredential) {
                // With a default, systemd starts the daemon even if that file is missing.
                lines.add("SetCredential=" + SealSecrets.CREDENTIAL + ":" + SealProviders.NO_CREDENTIAL);
            }
        }
        // With the minus sign, the daemon also starts while a disk is missing.
        writtenElsewhere().stream()
                .map(folder -> WRITABLE + "-" + mountPoint(folder).toString().replace("%", "%%"))
                .distinct()
                .forEach(lines::add);
        return withHeap(lines);
    }

    List<String> ofService() {
        List<ConfigKey> listeners = new ArrayList<>(List.of(
                ConfigKey.SERVE_LISTEN,
                ConfigKey.SERVE_LISTEN_MTLS,
                ConfigKey.SERVE_LISTEN_REMOTE,
                ConfigKey.SERVE_LISTEN_KMIP));
        if (config.isSet(ConfigKey.SERVE_ACME)) {
            listeners.add(ConfigKey.SERVE_ACME_LISTEN);
        }
        List<String> lines = new ArrayList<>();
        if (listeners.stream()
                .flatMap(key -> PORT.matcher(config.value(key)).results())
                .anyMatch(port -> Integer.parseInt(port.group(1)) < FIRST_UNPRIVILEGED)) {
            lines.addAll(
                    List.of("CapabilityBoundingSet=CAP_NET_BIND_SERVICE", "AmbientCapabilities=CAP_NET_BIND_SERVICE"));
        }
        return withHeap(lines);
    }

    boolean needsCredential() {
        return sealType.equals(SealType.CREDENTIAL.toString()) || Files.exists(layout.credential());
    }

    boolean needsTpm() {
        return wanted.configsIn(config.values().path(ConfigKey.SEAL_FOLDER)).stream()
                .anyMatch(seal ->
                        seal.get("type").equals("tpm") || seal.get("evidence").endsWith("tpm"));
    }

    /** The text of a drop-in. Disks and servers that it names are there before the unit starts. It repeats the
     * settings for restarts, which a unit that was copied from an earlier release lacks. */
    static String dropIn(List<String> lines) {
        String check = lines.stream().anyMatch(line -> line.startsWith("SetCredential=")) ? " " + Units.CREDENTIAL : "";
        return """
                # `ferrohsm server init` derives this file from the configuration. Put lines of your own into another, with `systemctl edit`.
                [Unit]
                Wants=network-online.target%s
                After=network-online.target remote-fs.target%s
                StartLimitIntervalSec=0

                [Service]
                RestartSec=2
                """.formatted(check, check) + String.join("\n", lines) + "\n";
    }

    /** Whether the text of a unit with its drop-ins has the effect of a line. */
    static boolean isIn(String unit, String line) {
        if (!line.startsWith(WRITABLE)) {
            return unit.lines().map(String::strip).anyMatch(line::equals);
        }
        Path needed = Path.of(line.substring(WRITABLE.length() + 1));
        return unit.lines()
                .filter(each -> each.startsWith(WRITABLE))
                .flatMap(each ->
                        Stream.of(each.substring(WRITABLE.length()).strip().split("\\s+", -1)))
                .map(each -> Path.of(each.replaceFirst("^-", "")))
                .anyMatch(each -> needed.startsWith(each) || each.startsWith(needed));
    }

    private boolean needsNetwork(List<ConfigText> seals) {
        return config.isStoreRemote()
                || config.values().words(ConfigKey.BACKUP_TO).stream().anyMatch(BackupPlaces::isRemote)
                || config.anchorPlaces().stream()
                        .anyMatch(anchor ->
                                anchor.path().isEmpty() || anchor.remote().matches("(?!file:)[^/]+:.*"))
                || seals.stream().anyMatch(seal -> !seal.get("type").matches("file|credential|tpm"))
                || !wanted.configsIn(config.values().path(ConfigKey.COSIGNER_FOLDER))
                        .isEmpty();
    }

    /** The files and folders that the daemon writes outside its home. */
    List<Path> writtenElsewhere() {
        List<Path> folders = new ArrayList<>(PlaceSetup.folders(config));
        for (AuditOperations.AnchorPlace anchor : config.anchorPlaces()) {
            Stream.of(anchor.path(), anchor.remote().replaceFirst("^file://", ""))
                    .filter(path -> path.startsWith("/"))
                    .forEach(path -> folders.add(Path.of(path)));
        }
        config.storeFile().ifPresent(folders::add);
        Stream.of(ConfigKey.AUDIT_ANCHOR_FOLDER, ConfigKey.AUDIT_KEY_FOLDER, ConfigKey.NODE_FOLDER)
                .forEach(key -> folders.add(config.values().path(key)));
        return folders.stream()
                .filter(folder -> !folder.startsWith(layout.home()))
                .toList();
    }

    /** A guess that does not depend on what is mounted now: /mnt/backup for /mnt/backup/hsm, but never /mnt or /var. */
    private Path mountPoint(Path path) {
        return layout.root().relativize(path).getNameCount() > 2 ? path.resolveSibling("") : path;
    }

    private List<String> withHeap(List<String> lines) {
        if (!heap.isEmpty()) {
            lines.add("Environment=FERROHSM_JAVA_OPTIONS=-Xmx" + heap);
        }
        return lines;
    }
}
