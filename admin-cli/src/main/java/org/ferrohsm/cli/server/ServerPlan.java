// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.server.InitState.Item;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;

/** All steps of one run in their order, and what they leave for the operator to do. */
final class ServerPlan {
    private final Invocation invocation;
    private final ServerSystem system;
    private final InitState state;
    private final Intent intent;
    private final HsmConfig config;
    private final Units units;
    private final Handover handover;
    private final StoreSetup store;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> report = new ArrayList<>();
    private final List<String> next = new ArrayList<>();
    private ExitCode result = ExitCode.OK;
    private String anchorAdvice = "";

    ServerPlan(
            Invocation invocation,
            ServerSystem system,
            InitState state,
            Intent intent,
            ServerOptions options,
            Selection selection) {
        this.invocation = invocation;
        this.system = system;
        this.state = state;
        this.intent = intent;
        config = intent.config();
        units = new Units(system);
        handover = new Handover(system, config, state);
        store = new StoreSetup(invocation, system, config, state, handover);

        MachineSetup machine = new MachineSetup(system, state, intent);
        List<Step> files = machine.files();
        steps.addAll(machine.accounts());
        steps.addAll(files);
        if (!files.isEmpty() || !state.has(Item.STORE)) {
            state.mark(Item.CHANGING);
        }
        planHandover(options);
        if (!state.has(Item.STORE)) {
            state.set(Item.NEXT, afterwards());
        }
        if (intent.store() == Intent.Store.CREATE) {
            steps.add(filling(machine, store.create()));
        } else if (intent.store() == Intent.Store.RESTORE) {
            steps.add(filling(machine, store.restore(state.get(Item.RESTORE), selection, report::add)));
        }
        planUnits(machine);
        if (state.has(Item.HANDOVER) && !state.has(Item.WRITTEN)) {
            steps.add(withDaemon(
                    "Write what must leave this machine to " + handover.folder() + ".",
                    daemon -> handover.write(daemon, next::add)));
        }
    }

    List<Step> steps() {
        return steps;
    }

    Handover handover() {
        return handover;
    }

    /** What the steps have to tell. */
    List<String> report() {
        return report;
    }

    /** What they could not do. */
    List<String> next() {
        return next;
    }

    ExitCode result() {
        return result;
    }

    /** Each change makes the safe's folder outdated. A node that joins with the safe has nothing new for it. */
    private void planHandover(ServerOptions options) {
        boolean onlyJoins = !state.has(Item.STORE) && state.has(Item.INHERITS) && !state.has(Item.RESTORE);
        boolean isOutdated = (state.has(Item.CHANGING) && !onlyJoins)
                || (!state.has(Item.HANDOVER)
                        && (store.lacksSeal() || !handover.verificationKeys().isEmpty()));
        if (isOutdated || (options.out != null && isNewFolder(options.out, options.taken))) {
            handover.begin(options.out);
        }
    }

    /** A repeated command still names the folder that has been taken. */
    private boolean isNewFolder(Path out, boolean isTaken) {
        String folder = out.toAbsolutePath().normalize().toString();
        return !folder.equals(state.get(Item.HANDOVER))
                && !(folder.equals(state.get(Item.LAST_HANDOVER)) && (isTaken || !Disk.isUnused(out)));
    }

    private String afterwards() {
        if (state.has(Item.RESTORE)) {
            return "Revoke again what the restore has brought back, and run `ferrohsm client reissue` for each token.";
        }
        return state.has(Item.INHERITS)
                ? "Copy the folder clients in serve.folder from another node, or run `ferrohsm apply` here."
                : "Run `ferrohsm setup`, and then `ferrohsm apply ferrohsm.json --wait`.";
    }

    private void planUnits(MachineSetup machine) {
        boolean isChanging = state.has(Item.CHANGING);
        if (isChanging || !units.isOn(Units.SOCKET) || !units.isActive(Units.DAEMON)) {
            String verb = isChanging && state.has(Item.STORE) ? "Restart" : "Start";
            steps.add(configured(new Step(verb + " the daemon.", () -> startDaemon(machine, isChanging))));
        }
        if (store.lacksSeal()) {
            steps.add(withDaemon(
                    "Add the " + state.get(Item.SEAL_TYPE) + " seal " + state.get(Item.SEAL) + ".", this::addSeal));
        }
        if (isChanging || !units.isOn(Units.SERVICE)) {
            URI listener = listener();
            if (!units.isActive(Units.SERVICE) && system.listens(listener)) {
                throw Questions.wrong(
                        "another program listens on port " + listener.getPort() + ": stop it, or choose another port");
            }
            steps.add(new Step(
                    (units.isActive(Units.SERVICE) ? "Restart" : "Start") + " the service at "
                            + config.value(ConfigKey.SERVE_URL) + ".",
                    () -> {
                        system.require("systemctl", "enable", Units.SERVICE);
                        units.control("restart", Units.SERVICE);
                        units.awaitService(listener);
                        state.clear(Item.CHANGING).save();
                    }));
        }
        if (!config.anchors().isEmpty() && (isChanging || !state.has(Item.ANCHORED))) {
            state.clear(Item.ANCHORED);
            steps.add(withDaemon(
                    "Send a checkpoint to the anchors.", daemon -> anchor(daemon, state.has(Item.HANDOVER))));
        }
        if (!units.isOn(Units.TIMER) || intent.store() != Intent.Store.KEEP) {
            steps.add(new Step("Start the timer for `ferrohsm maintain`.", () -> units.enable(Units.TIMER)));
        }
    }

    private URI listener() {
        try {
            URI listener = URI.create(config.value(ConfigKey.SERVE_LISTEN));
            if (listener.getHost() != null && listener.getPort() > 0) {
                return listener;
            }
        } catch (IllegalArgumentException e) {
            // It gets the same advice.
        }
        throw config.values().wrong(ConfigKey.SERVE_LISTEN, "must look like https://0.0.0.0:8443");
    }

    /** From this step on, a repeated run needs no answers. */
    private Step configured(Step step) {
        return new Step(step.text(), () -> {
            state.mark(Item.CONFIGURED).save();
            step.action().run();
        });
    }

    /** The daemon's account fills the store, so it needs its files first. */
    private Step filling(MachineSetup machine, Step step) {
        return configured(new Step(step.text(), () -> {
            units.stopAll();
            machine.giveFiles();
            step.action().run();
            state.mark(Item.STORE).save();
        }));
    }

    private Step withDaemon(String text, Consumer<Hsm> action) {
        return new Step(text, () -> {
            try (Hsm daemon = system.daemon()) {
                store.unseal(daemon.admin().seals());
                action.accept(daemon);
            }
        });
    }

    private void startDaemon(MachineSetup machine, boolean isChanging) {
        if (!StoreSetup.exists(system, config, state)) {
            // The daemon would create one.
            throw new CliException(
                    ExitCode.NOT_FOUND, "there is no store to join in " + config.store() + ": add --restore PLACE");
        }
        state.mark(Item.STORE).save();
        if (isChanging) {
            machine.giveFiles();
            system.require("systemctl", "daemon-reload");
        }
        units.enable(Units.SOCKET);
        units.control(isChanging ? "restart" : "start", Units.DAEMON);
        try (Hsm daemon = system.daemon()) {
            store.unseal(daemon.admin().seals());
        }
    }

    private void addSeal(Hsm daemon) {
        try {
            store.addSeal(daemon.admin().seals());
        } catch (HsmException e) {
            if (e.request() == null) {
                throw e;
            }
            result = ExitCode.APPROVAL_NEEDED;
            next.add("Until it has its seal, the daemon needs the shares at each start. Have request " + e.request()
                    + " approved, and run `ferrohsm server init` again.");
        }
    }

    /** What the operator must do before {@link #anchorAgain}; empty if no anchor waits for that. */
    String anchorAdvice() {
        return anchorAdvice;
    }

    void anchorAgain() {
        if (!anchorAdvice.isEmpty()) {
            withDaemon("", daemon -> anchor(daemon, false)).action().run();
        }
    }

    /** With {@code pausesLater}, the operator repairs an anchor in the pause for the handover. */
    private void anchor(Hsm daemon, boolean pausesLater) {
        while (true) {
            List<String> problems = daemon.admin().audit().anchor().stream()
                    .flatMap(status -> status.problem().stream()
                            .map(problem -> "The anchor " + status.name() + " lacks a checkpoint: " + problem))
                    .toList();
            if (problems.isEmpty()) {
                state.mark(Item.ANCHORED).save();
                return;
            }
            problems.forEach(invocation::remark);
            Optional<String> key = new GitAnchorSetup(system, config).publicKey();
            String advice = key.map(line -> "Let this key push to " + config.value(ConfigKey.AUDIT_ANCHOR_GIT_REMOTE)
                            + ":\n" + line + "\n")
                    .orElse("Repair the anchor. ");
            if (pausesLater && ServerInit.isAttended(invocation)) {
                anchorAdvice = advice.strip();
                return;
            }
            if (!ServerInit.isAttended(invocation)
                    || !invocation
                            .terminal()
                            .line(advice + "Then press Enter, or type later: ")
                            .orElse("later")
                            .isBlank()) {
                result = result == ExitCode.OK ? ExitCode.ANCHOR_AWAY : result;
                next.add(advice + "Then run `ferrohsm server init` again.");
                return;
            }
        }
    }
}
