// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.setup.Questions;

/** The accounts of the daemon and the service, and the group through which others reach the daemon. */
record AccountSetup(ServerSystem system) {
    List<Step> steps(Wanted wanted, boolean needsTpm) {
        List<Step> steps = new ArrayList<>();
        if (system.succeeds("id", "--", Layout.DAEMON_USER)
                && !system.succeeds("getent", "group", Layout.DAEMON_USER)) {
            steps.add(new Step("Create the group " + Layout.DAEMON_USER + ".", () -> createGroup(Layout.DAEMON_USER)));
        }
        create(Layout.DAEMON_USER, system.layout().home()).ifPresent(steps::add);
        create(Layout.SERVICE_USER, system.layout().serviceHome()).ifPresent(steps::add);
        Stream.concat(Stream.of(Layout.SERVICE_USER), wanted.members.stream())
                .forEach(user -> join(user, Layout.DAEMON_USER).ifPresent(steps::add));
        if (needsTpm) {
            if (!system.has("tpm2_unseal") || !system.succeeds("getent", "group", "tss")) {
                throw Questions.wrong("a TPM needs tpm2-tools and the group tss: install that package");
            }
            join(Layout.DAEMON_USER, "tss").ifPresent(steps::add);
        }
        return steps;
    }

    private Optional<Step> create(String user, Path home) {
        if (system.succeeds("id", "--", user)) {
            return Optional.empty();
        }
        return Optional.of(new Step("Create the account " + user + ".", () -> {
            createGroup(user);
            system.require(
                    "useradd",
                    "--system",
                    "--gid",
                    user,
                    "--no-create-home",
                    "--home-dir",
                    home.toString(),
                    "--shell",
                    "/usr/sbin/nologin",
                    user);
        }));
    }

    private void createGroup(String name) {
        system.require("groupadd", "--system", "--force", name);
    }

    private Optional<Step> join(String user, String group) {
        return List.of(system.attempt("id", "-Gn", "--", user).text().split(" ", -1))
                        .contains(group)
                ? Optional.empty()
                : Optional.of(new Step(
                        "Add " + user + " to the group " + group + ".",
                        () -> system.require("usermod", "--append", "--groups", group, "--", user)));
    }

    /** Gives a file or a whole folder to a user. No link is followed. */
    void give(Path path, String user) {
        system.require("chown", "-hR", "--", user + ":", path.toString());
    }
}
