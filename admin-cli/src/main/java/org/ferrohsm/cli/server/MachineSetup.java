// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.server.InitState.Item;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.cli.store.SealSecrets;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.seal.SealType;

/** The steps that give the machine its accounts, files and units. There is none for what is right already. */
record MachineSetup(ServerSystem system, InitState state, Intent intent) {
    UnitSettings unitSettings() {
        return new UnitSettings(
                system.layout(), intent.config(), intent.wanted(), state.get(Item.SEAL_TYPE), state.get(Item.HEAP));
    }

    /** These need no restart. */
    List<Step> accounts() {
        return new AccountSetup(system).steps(intent.wanted(), unitSettings().needsTpm());
    }

    /** The configuration comes last: until it is there, a repeated run needs the answers again. */
    List<Step> files() {
        unitSettings().writtenElsewhere().forEach(system.layout()::requireVisible);
        Units units = new Units(system);
        List<String> known = state.has(Item.CONFIGURED)
                ? Stream.of(ConfigKey.BACKUP_TO, ConfigKey.AUDIT_ANCHORS)
                        .flatMap(key -> intent.present().words(key).stream())
                        .toList()
                : List.of();
        return Stream.of(
                        units.install(),
                        privateFiles(),
                        credential(),
                        new GitAnchorSetup(system, intent.config()).steps(intent.wanted()),
                        new PlaceSetup(system, intent.config()).steps(known, intent.store() == Intent.Store.CREATE),
                        unitSettings().needsCredential() ? new Credential(system).unit() : List.<Step>of(),
                        units.dropIn(Units.DAEMON, unitSettings().ofDaemon(true)),
                        units.dropIn(Units.SERVICE, unitSettings().ofService()),
                        configuration())
                .flatMap(List::stream)
                .toList();
    }

    private List<Step> privateFiles() {
        Map<Path, byte[]> files = new TreeMap<>(intent.wanted().files);
        files.entrySet().removeIf(file -> Disk.has(file.getKey(), file.getValue()));
        if (files.isEmpty()) {
            return List.of();
        }
        return List.of(new Step(
                files.keySet().stream()
                        .map(Path::toString)
                        .collect(Collectors.joining("\n", "Put these files in place:\n", "")),
                () -> files.forEach(this::putInPlace)));
    }

    private void putInPlace(Path file, byte[] content) {
        boolean isService = file.startsWith(system.layout().serviceHome())
                || (file.startsWith(intent.config().values().path(ConfigKey.SERVE_FOLDER))
                        && !file.startsWith(system.layout().home()));
        (isService ? AccountFiles.ofService(system) : AccountFiles.ofDaemon(system)).write(file, content);
    }

    private List<Step> credential() {
        Credential credential = new Credential(system);
        Optional<byte[]> kept = intent.wanted().credential;
        Path file = system.layout().credential();
        if (credential.exists()) {
            if (kept.isPresent() && !credential.isReadable()) {
                return List.of(new Step(
                        "Set " + file
                                + " aside, which systemd cannot decrypt, and encrypt the safe's credential in its place.",
                        () -> credential.replace(kept.get())));
            }
            if (kept.isPresent() && !Arrays.equals(kept.get(), credential.read())) {
                throw Questions.wrong(
                        file
                                + " has another secret than the safe, and no seal is replaced: move it away if no store needs it");
            }
            return List.of();
        }
        if (kept.isPresent()) {
            return List.of(new Step(
                    "Have systemd encrypt the safe's credential for this machine, to " + file + ".",
                    () -> credential.install(kept.get())));
        }
        if (!state.get(Item.SEAL_TYPE).equals(SealType.CREDENTIAL.toString())) {
            return List.of();
        }
        if (state.get(Item.SEAL).equals(state.get(Item.SEAL_ADDED))) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "the seal's credential " + file
                            + " is missing: add --safe FOLDER to put it back, or choose another --seal");
        }
        return List.of(new Step(
                "Have systemd encrypt a new credential for this machine, to " + file + ".",
                () -> credential.install(SealSecrets.newCredential())));
    }

    private List<Step> configuration() {
        ConfigText wanted = intent.wanted().settings;
        List<String> changes = wanted.changesFrom(intent.present());
        return changes.isEmpty()
                ? List.of()
                : List.of(new Step(
                        "Set in " + system.layout().config() + ":\n" + String.join("\n", changes),
                        () -> Disk.writePublic(
                                system.layout().config(), wanted.text().getBytes(UTF_8))));
    }

    /** Gives the daemon and the service what root has written for them. */
    void giveFiles() {
        AccountFiles daemon = AccountFiles.ofDaemon(system);
        daemon.giveHome();
        AccountFiles.ofService(system).giveHome();
        Path settings = system.layout().config().resolveSibling("");
        Safe.storeFiles(intent.config()).stream()
                .filter(file -> file.startsWith(settings) && Files.exists(file) && !daemon.isExposed(file))
                .forEach(file -> new AccountSetup(system).give(file, Layout.DAEMON_USER));
    }
}
