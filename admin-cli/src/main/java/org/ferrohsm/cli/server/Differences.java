// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.seal.SealType;

/** How a server that was set up by hand differs from one that this command would make. Nothing here changes the machine. */
record Differences(ServerSystem system, ServerOptions options, Questions questions) {
    /** Whether the daemon has a store that this command did not make. */
    boolean apply() {
        HsmConfig config = system.layout().load(settings().text());
        return config.storeFile()
                .map(Files::exists)
                .orElseGet(() -> new Units(system).isEnabled(Units.SOCKET) || new Units(system).isActive(Units.DAEMON));
    }

    List<String> list() {
        Layout layout = system.layout();
        ConfigText present = settings();
        Wanted wanted = new Wanted(present);
        SettingsChoice choice = new SettingsChoice(system, options, new Interview(questions, false), wanted);
        choice.takeSettings();
        choice.askAddress();
        choice.askPlaces();
        choice.takePeople();
        choice.addDefaults();
        HsmConfig config = layout.load(wanted.settings.text());
        UnitSettings needs = new UnitSettings(layout, config, wanted, "", Objects.requireNonNullElse(options.heap, ""));
        Units units = new Units(system);

        List<String> lines = new ArrayList<>();
        new AccountSetup(system).steps(wanted, needs.needsTpm()).forEach(step -> lines.add(step.text()));
        List<String> changes = wanted.settings.changesFrom(present);
        if (!changes.isEmpty()) {
            lines.add("Set in " + file() + ":\n" + String.join("\n", changes));
        }
        missing(units, Units.DAEMON, needs.ofDaemon(false)).ifPresent(lines::add);
        missing(units, Units.SERVICE, needs.ofService()).ifPresent(lines::add);
        Stream.of(Units.SOCKET, Units.SERVICE, Units.TIMER)
                .filter(unit -> !units.isOn(unit))
                .forEach(unit -> lines.add("Run `systemctl enable --now " + unit + "`."));
        lines.addAll(new Intent(present, wanted, config, Intent.Store.KEEP).gaps());
        if (units.isActive(Units.DAEMON)) {
            seals(lines);
        }
        return lines;
    }

    private static Optional<String> missing(Units units, String unit, List<String> needed) {
        String text = units.text(unit);
        List<String> lines =
                needed.stream().filter(line -> !UnitSettings.isIn(text, line)).toList();
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of("Add under [Service], with `systemctl edit " + unit + "`:\n" + String.join("\n", lines));
    }

    private void seals(List<String> lines) {
        try (Hsm daemon = system.daemon()) {
            List<String> types = daemon.admin().seals().status().seals().stream()
                    .map(SealOperations.Seal::type)
                    .toList();
            if (!types.contains(SealType.SHARES.toString())) {
                lines.add("Add recovery shares, with `ferrohsm seal add " + StoreSetup.RECOVERY
                        + " --holders NAMES --out FOLDER`.");
            }
            if (options.seal != null && !types.contains(options.seal)) {
                lines.add("Add the seal " + options.seal + " if the store lacks it, with `ferrohsm seal add`.");
            }
        }
    }

    private ConfigText settings() {
        return ConfigText.read(file());
    }

    private Path file() {
        return Files.exists(system.layout().daemonConfig())
                ? system.layout().daemonConfig()
                : system.layout().config();
    }
}
