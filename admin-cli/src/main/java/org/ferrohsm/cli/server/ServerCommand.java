// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verb. */
@Command(name = "server", description = "sets this machine up as a production server", synopsisSubcommandLabel = "VERB")
public final class ServerCommand implements Noun {
    private final Function<Invocation, Callable<Integer>> doctor;

    /** {@code doctor} makes the verb with which {@code init} ends. */
    public ServerCommand(Function<Invocation, Callable<Integer>> doctor) {
        this.doctor = doctor;
    }

    /** Why systemd does not run the daemon, on a machine that {@code init} has set up. */
    public Optional<String> failedUnit(Invocation run) {
        ServerSystem system = new LinuxSystem(run, doctor);
        return Files.exists(system.layout().state()) && system.has("systemctl")
                ? new Units(system).lastFailure(Units.DAEMON)
                : Optional.empty();
    }

    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(new ServerInit(run, new LinuxSystem(run, doctor)));
    }
}
