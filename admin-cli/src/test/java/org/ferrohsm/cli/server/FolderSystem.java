// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.input.Terminal;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.store.SealSecrets;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import picocli.CommandLine;

/** A machine in a folder. Its store, seals and files are real; accounts and units are only noted. `make systemd` has real ones. */
final class FolderSystem implements ServerSystem, Terminal {
    /** Ends a run as a kill would. */
    static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** A credential that was encrypted for another machine. */
    static final String FOREIGN = "foreign";

    private static final String AS_ACCOUNT = "setsid --wait runuser -u ";

    String unitProperties = "SubState=running";
    final Set<String> facts = new HashSet<>(Set.of("user ferrohsm", "group ferrohsm", "user olga"));
    final Deque<String> typed = new ArrayDeque<>();
    final StringWriter printed = new StringWriter();

    /** What neither account may read or change. */
    final Set<Path> rootsAlone = new HashSet<>();

    /** The commands that have run under one of the accounts, each after its name. */
    final List<String> asAccounts = new ArrayList<>();

    /** The folders outside its home that belong to the daemon. */
    final Set<Path> daemonsFolders = new HashSet<>();

    /** The commands that have changed the machine as root. */
    final List<String> asRoot = new ArrayList<>();

    /** How many changes it allows before it kills the run. */
    int changesLeft = Integer.MAX_VALUE;

    private final Layout layout;

    FolderSystem(Path root) throws IOException {
        layout = new Layout(root);
        Files.createDirectories(root.resolve("root"));
        Files.createDirectories(root.resolve("mnt/backup"));
        Disk.writePublic(layout.config(), "# Who can connect.\ndaemon.allow = @ferrohsm\n".getBytes(UTF_8));
    }

    int init(String... options) {
        printed.getBuffer().setLength(0);
        return init(new PrintWriter(printed), options);
    }

    private int init(PrintWriter out, String... options) {
        try (Invocation invocation = new Invocation(Map.of(), out, out, this)) {
            ServerInit verb = new ServerInit(invocation, this);
            new CommandLine(verb).parseArgs(options);
            return verb.call();
        }
    }

    @Override
    public Layout layout() {
        return layout;
    }

    @Override
    public void requireUsable() {}

    @Override
    public boolean has(String program) {
        return true;
    }

    @Override
    public String variable(String name) {
        return "root's " + name;
    }

    @Override
    public boolean isAccountsFolder(Path folder) {
        return daemonsFolders.contains(folder);
    }

    @Override
    public Result run(byte[] input, List<String> command) {
        String line = String.join(" ", command);
        String last = command.get(command.size() - 1);
        if (line.startsWith("id -Gn")) {
            return says(facts.contains("member " + last) ? Layout.DAEMON_USER : "");
        } else if (line.matches("(id|getent passwd) .*")) {
            return is("user " + last);
        } else if (line.equals("getent group " + Layout.DAEMON_USER)) {
            return is("group " + last);
        } else if (line.startsWith("systemctl --quiet is-")) {
            return is(command.get(2).substring("is-".length()) + " " + last);
        } else if (line.matches("systemctl (cat|reset-failed) .*|getent .*")) {
            return says("[Unit]");
        } else if (line.startsWith(AS_ACCOUNT)) {
            return asAccount(input, command);
        } else if (line.startsWith("systemd-creds decrypt")) {
            return Disk.has(layout.credential(), FOREIGN.getBytes(UTF_8))
                    ? new Result(1, new byte[0], "Failed to determine local credential key")
                    : new Result(0, TextFile.bytes(layout.credential()), "");
        } else if (line.startsWith("systemctl show")) {
            return says(unitProperties);
        }
        change();
        asRoot.add(line);
        switch (command.get(0).equals("systemctl") ? command.get(1) : command.get(0)) {
            case "groupadd" -> facts.add("group " + last);
            case "useradd" -> facts.add("user " + last);
            case "usermod" -> facts.add("member " + last);
            case "install" -> Disk.createPrivateFolder(Path.of(last));
            case "enable" -> facts.add("enabled " + last);
            case "disable" -> facts.removeAll(Set.of("enabled " + last, "active " + last));
            case "start", "restart" -> start(last);
            default -> {}
        }
        return new Result(0, input, "");
    }

    /** The script runs under the test's account, unless an argument leads to what is root's alone. */
    private Result asAccount(byte[] input, List<String> command) {
        asAccounts.add(String.join(" ", command).substring(AS_ACCOUNT.length()));
        List<String> script = command.subList(command.indexOf("--") + 1, command.size());
        try {
            for (String word : script) {
                File file = new File(word);
                if (file.isAbsolute()
                        && rootsAlone.stream().anyMatch(file.getCanonicalFile().toPath()::startsWith)) {
                    return new Result(1, new byte[0], "Permission denied");
                }
            }
            Process process = new ProcessBuilder(script).start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input);
            }
            byte[] output = process.getInputStream().readAllBytes();
            String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
            return new Result(process.onExit().join().exitValue(), output, errors);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The second process of the command runs in this one. */
    @Override
    public Result follow(List<String> command, Consumer<String> lines) {
        change();
        asAccounts.add(String.join(" ", command).substring(AS_ACCOUNT.length()));
        StringWriter output = new StringWriter();
        try {
            List<String> options = command.subList(command.indexOf("init") + 1, command.size());
            return new Result(init(new PrintWriter(output), options.toArray(String[]::new)), new byte[0], "");
        } catch (HsmException e) {
            return new Result(1, new byte[0], "ferrohsm: " + e.getMessage());
        } finally {
            output.toString().lines().forEach(lines);
        }
    }

    @Override
    public void endWithParent() {}

    private void start(String unit) {
        facts.add("active " + unit);
        Path authority = layout.serviceHome().resolve("ca.key");
        if (unit.equals(Units.SERVICE) && Files.notExists(authority)) {
            Disk.writeSecret(authority, SealSecrets.newCredential());
        }
    }

    private void change() {
        if (changesLeft-- == 0) {
            throw new Killed();
        }
    }

    private Result is(String fact) {
        return new Result(facts.contains(fact) ? 0 : 1, new byte[0], "");
    }

    private static Result says(String text) {
        return new Result(0, text.getBytes(UTF_8), "");
    }

    /** A store in this process cannot wait sealed, so it gets any shares at once. */
    @Override
    public Hsm daemon() {
        change();
        Path credentials = layout.root().resolve("run/credentials");
        if (Files.exists(layout.credential())) {
            Disk.writeSecret(credentials.resolve(SealSecrets.CREDENTIAL), TextFile.bytes(layout.credential()));
        }
        HsmConfig config = HsmConfig.of(layout.load(layout.config())
                .values()
                .with(Map.of(ConfigKey.SEAL_CREDENTIALS_FOLDER, credentials.toString())));
        try (SecretBytes shares = new Handover(this, config, new InitState(layout.state())).shares()) {
            return Hsm.open(shares.length() == 0 ? config : config.withSecrets(() -> shares));
        }
    }

    @Override
    public boolean listens(URI address) {
        return facts.contains("active " + Units.SERVICE);
    }

    @Override
    public boolean isOnOwnDisk(Path folder) {
        return folder.startsWith(layout.root().resolve("mnt"));
    }

    @Override
    public ExitCode doctor() {
        return ExitCode.OK;
    }

    @Override
    public Optional<char[]> secret(String prompt) {
        return Optional.empty();
    }

    @Override
    public Optional<String> line(String prompt) {
        return Optional.ofNullable(typed.poll());
    }

    @Override
    public boolean isWatched() {
        return !typed.isEmpty();
    }
}
