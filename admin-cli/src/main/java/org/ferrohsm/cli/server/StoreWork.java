// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.store.StoreRestore;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.backup.restore.Until;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.platform.Host;

/**
 * Opens the store in a second process, under the daemon's account: its files can be links, and its seals can name programs. That
 * process is this command with a hidden option. It answers in lines that begin with a word for their kind.
 */
record StoreWork(ServerSystem system) {
    static final String OPTION = "--store-work";

    private static final String SAY = "say ";
    private static final String AT = "at ";
    private static final String FAULT = "fault ";

    boolean exists(HsmConfig config) {
        return ask(Map.of("do", "look", "store", config.store()), (done, total) -> {})
                .contains("true");
    }

    /** {@code lent} has the files of {@link StoreSetup#lend}. */
    void create(Path lent, Path keyFolder) {
        ask(Map.of("do", "create", "lent", lent, "keys", keyFolder), (done, total) -> {});
    }

    /** Returns what the operator must know of the restore. */
    List<String> restore(Path lent, Path keyFolder, String source, Selection selection, Progress progress) {
        return ask(
                Map.of(
                        "do",
                        "restore",
                        "lent",
                        lent,
                        "keys",
                        keyFolder,
                        "source",
                        source,
                        "log",
                        selection.log(),
                        "record",
                        selection.until().record(),
                        "time",
                        selection.until().time(),
                        "last-good",
                        selection.lastGood()),
                progress);
    }

    private List<String> ask(Map<String, Object> request, Progress progress) {
        AccountFiles daemon = AccountFiles.ofDaemon(system);
        List<String> command = new ArrayList<>(daemon.command(
                "export FERROHSM_JAVA_HOME=\"$1\" FERROHSM_JAVA_OPTIONS=\"$2\" && shift 2 && exec \"$@\"",
                system.variable("FERROHSM_JAVA_HOME"),
                system.variable("FERROHSM_JAVA_OPTIONS"),
                Host.launcher(Layout.installation()),
                "server",
                "init"));
        request.forEach((key, value) -> command.add(OPTION + "=" + key + "=" + value));
        List<String> said = new ArrayList<>();
        List<Fault> faults = new ArrayList<>();
        ServerSystem.Result result = system.follow(command, line -> {
            if (line.startsWith(SAY)) {
                said.add(line.substring(SAY.length()));
            } else if (line.startsWith(FAULT)) {
                faults.add(Fault.valueOf(line.substring(FAULT.length())));
            } else if (line.startsWith(AT)) {
                String[] words = line.split(" ", -1);
                progress.at(Long.parseLong(words[1]), Long.parseLong(words[2]));
            }
        });
        if (result.status() == 0) {
            return said;
        }
        String message = result.errors().strip().replaceFirst("(?m)^ferrohsm: ", "");
        throw faults.isEmpty()
                ? new CliException(
                        ExitCode.DAMAGED,
                        "the store's step has failed under the account " + daemon.user() + " (" + message
                                + "): see that it can run " + Host.launcher(Layout.installation()))
                : new CliException(faults.get(0), message);
    }

    /** The second process. */
    ExitCode answer(Invocation invocation, Map<String, String> request) {
        system.endWithParent();
        try {
            work(invocation, request).stream().flatMap(String::lines).forEach(line -> print(invocation, SAY + line));
            return ExitCode.OK;
        } catch (HsmException e) {
            HsmException failure = Hsm.openFailure(e);
            print(invocation, FAULT + failure.fault().name());
            throw failure;
        }
    }

    private List<String> work(Invocation invocation, Map<String, String> request) {
        Layout layout = system.layout();
        HsmConfig machine = layout.load(layout.config());
        if (value(request, "do").equals("look")) {
            HsmConfig config = HsmConfig.of(machine.values().with(Map.of(ConfigKey.STORE, value(request, "store"))));
            return List.of(Boolean.toString(new HsmSeals(config).peek().isPresent()));
        }
        HsmConfig config = HsmConfig.of(machine.values()
                .with(Map.of(
                        ConfigKey.SEAL_CREDENTIALS_FOLDER, value(request, "lent"),
                        ConfigKey.AUDIT_KEY_FOLDER, value(request, "keys"))));
        try (SecretBytes secrets =
                SecretBytes.adopt(TextFile.bytes(Path.of(value(request, "lent"), StoreSetup.SECRETS)))) {
            if (value(request, "do").equals("create")) {
                List<String> holders = new InitState(layout.state()).holders();
                new HsmSeals(config)
                        .initialize(
                                StoreSetup.RECOVERY,
                                Optional.of(SealType.SHARES.toString()),
                                secrets,
                                holders,
                                Hsm.actor());
                return List.of();
            }
            Selection selection = new Selection(
                    value(request, "log"),
                    new Until(Long.parseLong(value(request, "record")), Instant.parse(value(request, "time"))),
                    Boolean.parseBoolean(value(request, "last-good")));
            StoreRestore restore = new StoreRestore(config, value(request, "source"), selection, false);
            Path scratch = layout.home().resolve("restore.part");
            Disk.delete(scratch);
            Disk.createPrivateFolder(scratch);
            try {
                restore.run(secrets, scratch, (done, total) -> print(invocation, AT + done + " " + total));
            } finally {
                Disk.delete(scratch);
            }
            return restore.lines();
        }
    }

    private static String value(Map<String, String> request, String key) {
        return Objects.requireNonNull(request.get(key), key);
    }

    private static void print(Invocation invocation, String line) {
        invocation.out().println(line);
        invocation.out().flush();
    }
}
