// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;

/** The working tree of a git anchor in the daemon's home, and its key for ssh. */
record GitAnchorSetup(ServerSystem system, HsmConfig config) {
    static boolean usesSsh(HsmConfig config) {
        return config.anchorPlaces().stream().anyMatch(anchor -> anchor.remote().matches("ssh://.*|[^/:]+:(?!//).*"));
    }

    List<Step> steps(Wanted wanted) {
        Layout layout = system.layout();
        if (!config.values().words(ConfigKey.AUDIT_ANCHORS).contains("git:" + layout.anchor())) {
            return List.of();
        }
        if (!system.has("git") || (usesSsh(config) && !system.has("ssh-keygen"))) {
            throw Questions.wrong("a git anchor needs git and ssh: install the packages git and openssh-client");
        }
        List<Step> steps = new ArrayList<>();
        if (usesSsh(config) && !wanted.hasFile(layout.sshKey())) {
            steps.add(new Step("Create a key for ssh, which the git server must then accept.", this::createKey));
        }
        Path settings = layout.home().resolve(".ssh/config");
        if (usesSsh(config) && Files.notExists(settings)) {
            steps.add(new Step("Write " + settings + ". ssh will remember the first host key that it sees.", () -> {
                Disk.requireNoLink(layout.home(), settings);
                Disk.writeSecret(settings, (String.join("\n", sshOptions()) + "\n").getBytes(UTF_8));
            }));
        }
        if (Files.notExists(layout.anchor())) {
            steps.add(new Step("Create the anchor's working tree " + layout.anchor() + ".", this::createTree));
        }
        return steps;
    }

    /** The line that the git server must accept; empty if ssh is not used. */
    Optional<String> publicKey() {
        return usesSsh(config) && Files.exists(system.layout().sshKey())
                ? Optional.of(system.attempt(
                                        "ssh-keygen",
                                        "-y",
                                        "-P",
                                        "",
                                        "-f",
                                        system.layout().sshKey().toString())
                                .text())
                        .filter(key -> !key.isEmpty())
                : Optional.empty();
    }

    private void createKey() {
        Path key = system.layout().scratch().resolve("ssh/key");
        Disk.delete(key.resolveSibling(""));
        Disk.createPrivateFolder(key.resolveSibling(""));
        system.require("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "ferrohsm-anchor", "-f", key.toString());
        Disk.requireNoLink(system.layout().home(), system.layout().sshKey());
        Disk.writeSecret(system.layout().sshKey(), TextFile.bytes(key));
    }

    private List<String> sshOptions() {
        return List.of(
                "IdentityFile=" + system.layout().sshKey(),
                "IdentitiesOnly=yes",
                "BatchMode=yes",
                "StrictHostKeyChecking=accept-new",
                "UserKnownHostsFile=" + system.layout().knownHosts());
    }

    /** The tree has the options of ssh too, so that root can ask the server during a restore. */
    private void createTree() {
        Layout layout = system.layout();
        Path part = layout.home().resolve("anchor.part");
        Disk.delete(part);
        Disk.createPrivateFolder(part);
        system.require("git", "init", "--quiet", part.toString());
        system.require(
                "git",
                "config",
                "--file",
                part.resolve(".git/config").toString(),
                "core.sshCommand",
                "ssh -o " + String.join(" -o ", sshOptions()));
        Disk.move(part, layout.anchor());
    }
}
