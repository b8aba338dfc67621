// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.cli.input.AskingTerminal;
import org.ferrohsm.cli.input.PinSource;
import org.ferrohsm.cli.input.Terminal;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.Output;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.config.IneffectiveSetting;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.platform.Pipes;
import org.jspecify.annotations.Nullable;

/** One run of the command: what it is given by its surroundings and by the options that all verbs take. */
public final class Invocation implements AutoCloseable {
    private final Map<String, String> environment;
    private final PrintWriter err;
    private final Terminal terminal;
    private final LineRunner runner;
    private final Backend backend;
    private final GlobalOptions options = new GlobalOptions();
    private final UnsavedStop unsaved = new UnsavedStop();
    private final @Nullable Invocation shell;
    private @Nullable ApprovalWait approvals;
    private boolean checkedSettings;
    private PrintWriter out;

    /** An invocation that runs no others. */
    public Invocation(Map<String, String> environment, PrintWriter out, PrintWriter err, Terminal terminal) {
        this(
                environment,
                out,
                err,
                terminal,
                (parent, words, surroundings, person) -> ExitCode.USAGE.code(),
                null,
                Backend.REAL);
    }

    /** If this is a line of a {@code shell}, the shell's {@code --secret} opens the store unless the line has its own. */
    public Invocation(
            Map<String, String> environment,
            PrintWriter out,
            PrintWriter err,
            Terminal terminal,
            LineRunner runner,
            @Nullable Invocation shell,
            Backend backend) {
        this.backend = backend;
        this.shell = shell;
        this.runner = runner;
        this.environment = environment;
        this.out = out;
        this.err = err;
        this.terminal = new AskingTerminal(terminal, out);
    }

    /** To be filled from the command line. */
    public GlobalOptions options() {
        return options;
    }

    /** Where results go. */
    public Output output() {
        return options.format().open(out, err);
    }

    /** If that is the standard output, all else goes to the standard error from now on. */
    public void writesResultTo(Path file) {
        if (Pipes.isStandardOutput(file)) {
            out.flush();
            out = err;
        }
    }

    /** Remarks for people beside the result. */
    public void remark(String text) {
        err.println(PlainText.paragraph(text));
        err.flush();
    }

    /** For unstructured output, such as a script. */
    public PrintWriter out() {
        return out;
    }

    /** Where a moving display goes. */
    public PrintWriter err() {
        return err;
    }

    public Terminal terminal() {
        return terminal;
    }

    public PinSource pins() {
        return new PinSource(environment, terminal, this::remark);
    }

    /** What runs the lines of a shell. */
    public LineRunner runner() {
        return runner;
    }

    public Map<String, String> environment() {
        return environment;
    }

    /**
     * The configuration that the options and the environment name.
     *
     * @throws org.ferrohsm.core.fault.HsmException if it is not right
     */
    public HsmConfig config() {
        ConfigValues values = settings();
        if (values.remote().isPresent()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "`remote` or FERROHSM_REMOTE names " + values.remote().get()
                            + ", so this machine is a network client: run this command on a node, or remove that setting");
        }
        HsmConfig config = configure(values);
        Invocation holder = shell == null || options.secrets.isGiven() ? this : shell;
        return holder.options.secrets.isGiven() ? config.withSecrets(holder::secrets) : config;
    }

    /** The configuration with another store, such as the one that a copy or a salvage fills. */
    public HsmConfig configWithStore(String url) {
        return configure(ConfigValues.load(surroundings(), Map.of(ConfigKey.STORE.key(), url)));
    }

    private HsmConfig configure(ConfigValues values) {
        return backend.configure(values).withFailureLog(new RemarkLog(this::remark));
    }

    /** Unlike {@link #config}, this also works on a network client, which can still call the HTTP service. */
    public ConfigValues settings() {
        return ConfigValues.load(surroundings(), Map.of());
    }

    /** What {@code --secret} names, on a line each; empty without the option. The caller does not close it. */
    public SecretBytes secrets() {
        return options.secrets.read(pins());
    }

    /** The same; without the option, asks for one secret. */
    public SecretBytes secretsOrAsk() {
        options.secrets.askByDefault();
        return secrets();
    }

    /** Says so if {@code --secret} was given and nothing has read it, because success would seem to vouch for it. */
    public void remarkOnUnusedSecrets() {
        if (options.secrets.isUnused()) {
            remark("The command did not need --secret, so no secret was checked.");
        }
    }

    /** The environment, with what the options say above it. */
    public Map<String, String> surroundings() {
        Map<String, String> seen = new HashMap<>(environment);
        options.describe(seen);
        return seen;
    }

    /** What waits for approval if this command, or its shell, has {@code --wait}. */
    public ApprovalWait approvals() {
        if (approvals == null) {
            approvals = new ApprovalWait(
                    this,
                    options.wait == null && shell != null ? shell.options.wait : options.wait,
                    () -> new DaemonLookup(config(), repeated -> {}).find());
        }
        return approvals;
    }

    /** The tokens. With {@code --wait}, their calls wait for approval. */
    public Hsm open() {
        return open(this::privateDaemon);
    }

    /** The same without a private daemon, for a verb that runs for long, examines this installation, or needs its environment. */
    public Hsm openWithoutPrivateDaemon() {
        return open(config -> Optional.empty());
    }

    /** A secret is for this process alone, and a wait for approval must survive the daemon. */
    private Optional<Hsm> privateDaemon(HsmConfig config) {
        boolean hasSecret = options.secrets.isGiven() || (shell != null && shell.options.secrets.isGiven());
        return hasSecret || approvals().isWanted()
                ? Optional.empty()
                : new PrivateDaemonLookup(config, surroundings()).find();
    }

    private Hsm open(Function<HsmConfig, Optional<Hsm>> privateDaemon) {
        HsmConfig config = config();
        DaemonLookup lookup = new DaemonLookup(config, this::remark);
        Optional<Hsm> machine = backend.daemon().map(Hsm::new).or(lookup::ofMachine);
        Optional<Hsm> own = machine.isPresent() ? Optional.empty() : privateDaemon.apply(config);
        // A private daemon has this configuration, so only another can leave settings without effect.
        Optional<Hsm> other = own.isPresent() ? Optional.empty() : machine.or(lookup::ofSealedStore);
        Invocation holder = shell == null ? this : shell;
        if (!holder.checkedSettings) {
            holder.checkedSettings = true;
            ineffectiveSettings(config.values(), other).forEach(setting -> remark("The setting " + setting + "."));
        }
        return own.or(() -> other)
                .orElseGet(() -> Hsm.open(config))
                .waiting(approvals())
                .endingWith(unsaved::check);
    }

    UnsavedStop unsaved() {
        return unsaved;
    }

    /** The settings that have no effect, with the tokens in that daemon or else in this process. */
    public static List<IneffectiveSetting> ineffectiveSettings(ConfigValues values, Optional<Hsm> daemon) {
        List<IneffectiveSetting> found = new ArrayList<>(IneffectiveSetting.ofProgram(values));
        daemon.ifPresent(hsm -> found.addAll(IneffectiveSetting.underDaemon(
                values, lines -> hsm.admin().store().differingSettings(lines))));
        return found;
    }

    /** The daemon's tokens, for the caller to close; empty if the command is to open the store itself. */
    public Optional<Hsm> daemon() {
        return backend.daemon()
                .map(Hsm::new)
                .or(new DaemonLookup(config(), this::remark)::find)
                .map(hsm -> hsm.waiting(approvals()));
    }

    /** All daemons that serve the store, for the caller to close. */
    public List<Hsm> daemons() {
        return new DaemonLookup(config(), this::remark).findAll();
    }

    @Override
    public void close() {
        options.secrets.close();
    }
}
