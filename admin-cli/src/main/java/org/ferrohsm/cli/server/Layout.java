// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.cli.setup.InitMarker;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.ServerMark;

/** Where a server has its files, as the shipped units expect them, below a root that only tests change. */
record Layout(Path root) {
    static final String DAEMON_USER = ServerMark.USER;
    static final String SERVICE_USER = "ferrohsm-serve";

    /** The units see none of these. */
    private static final List<String> HIDDEN = List.of("home", "root", "run/user", "tmp", "var/tmp");

    Path config() {
        return root.resolve("etc/ferrohsm/ferrohsm.conf");
    }

    Path state() {
        return config().resolveSibling(InitMarker.FILE);
    }

    /** The credential seal's secret, which systemd has encrypted for this machine. */
    Path credential() {
        return config().resolveSibling("seal.cred");
    }

    /** A link to it, which exists only if systemd could decrypt it just before the daemon started. */
    Path checkedCredential() {
        return root.resolve("run/ferrohsm-seal.cred");
    }

    Path units() {
        return root.resolve("etc/systemd/system");
    }

    Path home() {
        return root.resolve("var/lib/ferrohsm");
    }

    /** The daemon's keys and the settings of its seals. */
    Path daemonFiles() {
        return home().resolve(".config/ferrohsm");
    }

    /** The daemon would read this instead of the machine's configuration. */
    Path daemonConfig() {
        return daemonFiles().resolve("ferrohsm.conf");
    }

    Path anchor() {
        return home().resolve("anchor");
    }

    Path sshKey() {
        return daemonFiles().resolve("anchor-ssh.key");
    }

    Path knownHosts() {
        return daemonFiles().resolve("anchor-known-hosts");
    }

    Path serviceHome() {
        return root.resolve("var/lib/ferrohsm-serve");
    }

    Path socket() {
        return root.resolve("run/ferrohsm/daemon.sock");
    }

    /** In memory. Only root can list or change it, and what is in it is private. */
    Path scratch() {
        return root.resolve("run/ferrohsm-init");
    }

    /** For root's copy of a backup that the daemon's account cannot read. */
    Path backupCopy() {
        return root.resolve("var/lib/ferrohsm-restore");
    }

    /** Where this command is installed. */
    static Path installation() {
        return Path.of(System.getProperty("ferrohsm.home", "/usr/lib/ferrohsm"));
    }

    /** The first default for the handover that is not in use. */
    Path freeHandover() {
        Path folder = root.resolve("root/ferrohsm-handover");
        for (int number = 2; Files.exists(folder); number++) {
            folder = root.resolve("root/ferrohsm-handover-" + number);
        }
        return folder;
    }

    /** The folders whose disks cannot leave the machine, even where they are file systems of their own. */
    List<Path> ownFolders() {
        return Stream.concat(
                        Stream.of(root, home(), serviceHome(), freeHandover()),
                        Stream.of(
                                        "boot",
                                        "etc",
                                        "home",
                                        "opt",
                                        "srv",
                                        "tmp",
                                        "usr",
                                        "usr/local",
                                        "var",
                                        "var/log",
                                        "var/tmp")
                                .map(root::resolve))
                .toList();
    }

    /** A configuration as the daemon would read it. */
    HsmConfig load(Path file) {
        return HsmConfig.load(Map.of("HOME", home().toString(), "FERROHSM_CONF", file.toString()));
    }

    /** The same for a text that is not in its place yet. */
    HsmConfig load(String text) {
        Path file = scratch().resolve("ferrohsm.conf");
        Disk.writeSecret(file, text.getBytes(UTF_8));
        return load(file);
    }

    /** Refuses a path that a unit could not use. */
    Path requireVisible(Path path) {
        if (!path.isAbsolute() || path.toString().matches(".*[\\s\"'\\\\].*")) {
            throw Questions.wrong(path + " must begin with a slash, and have no space, quote or backslash");
        }
        HIDDEN.stream()
                .map(root::resolve)
                .filter(path.normalize()::startsWith)
                .findFirst()
                .ifPresent(folder -> {
                    throw Questions.wrong("the daemon cannot see " + folder + ", so it could not use " + path);
                });
        return path.normalize();
    }
}
