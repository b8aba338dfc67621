// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.OutputFormat;
import org.ferrohsm.cli.server.InitState.Item;
import org.ferrohsm.cli.setup.Questions;
import org.ferrohsm.cli.store.SelectionOptions;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.HsmException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code server init}. */
@Command(
        name = "init",
        description = {
            "makes this machine a production server, the replacement of one, or a node of a cluster",
            "Run it as root. It asks a few questions, shows its plan, sets up the accounts, the store, the seals and the"
                    + " systemd units, and ends with `doctor`. Run it again after an interruption, or to change an answer."
                    + " It never replaces a store or a seal. On a server that was set up by hand, it only lists the"
                    + " differences, and exits with 15 if there are any."
        })
final class ServerInit extends Verb {
    private static final String REMOVAL =
            "Unmount its disk and take that away, or copy the folder to another machine and delete it here.";

    @Mixin
    ServerOptions options = new ServerOptions();

    @Mixin
    SelectionOptions part = new SelectionOptions();

    @Mixin
    Confirmation confirmation = new Confirmation();

    @Option(
            names = StoreWork.OPTION,
            paramLabel = "KEY=VALUE",
            hidden = true,
            description = "what root asks of the daemon's account")
    Map<String, String> storeWork = new TreeMap<>();

    private final ServerSystem system;

    ServerInit(Invocation invocation, ServerSystem system) {
        super(invocation);
        this.system = system;
    }

    static boolean isAttended(Invocation invocation) {
        return invocation.terminal().isWatched() && !invocation.terminal().isShell();
    }

    @Override
    protected ExitCode run() {
        if (!storeWork.isEmpty()) {
            return new StoreWork(system).answer(invocation, storeWork);
        }
        system.requireUsable();
        if (invocation.options().namesConfiguration()) {
            throw Questions.wrong(
                    "a server's configuration is always " + system.layout().config() + ": leave out --config");
        }
        if (options.restore == null && part.areGiven()) {
            throw Questions.wrong("--until, --last-good and --log need --restore");
        }
        Path scratch = system.layout().scratch();
        Path lock = scratch.resolveSibling("ferrohsm-init.lock");
        Disk.createPrivateFolder(scratch);
        try (FileChannel turn = FileChannel.open(
                lock,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            if (turn.tryLock() == null) {
                throw new CliException(ExitCode.BUSY, "another `ferrohsm server init` is running: wait for it to end");
            }
            try {
                return runAlone();
            } finally {
                Disk.delete(scratch);
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.DAMAGED, "cannot lock " + lock + " (" + e + ")");
        }
    }

    private ExitCode runAlone() {
        InitState state = new InitState(system.layout().state());
        Questions questions =
                new Questions(invocation, confirmation.wouldAsk(invocation.terminal()) && !options.areComplete());
        Differences differences = new Differences(system, options, questions);
        if (!state.exists() && differences.apply()) {
            return compare(differences);
        }
        Intent intent = Intent.collect(
                system, options, questions, state, invocation.surroundings().getOrDefault("FERROHSM_STORE", ""));
        if (intent.store() == Intent.Store.RESTORE) {
            requireSource(intent.config(), state.get(Item.RESTORE));
        }
        ServerPlan plan = new ServerPlan(invocation, system, state, intent, options, part.selection());
        if (options.taken && state.has(Item.HANDOVER) && !state.has(Item.WRITTEN)) {
            throw Questions.wrong("--taken: " + plan.handover().folder()
                    + " has yet to be written: run the command without --taken first");
        }
        List<String> texts = plan.steps().stream().map(Step::text).toList();
        List<String> warnings = Stream.concat(intent.wanted().warnings.stream(), intent.gaps().stream())
                .toList();
        tell(
                texts.isEmpty()
                        ? List.of("The machine is set up, and nothing has to change.")
                        : numbered("The plan:", texts));
        warnings.forEach(warning -> invocation.remark("Warning: " + warning));
        Map<String, Object> fields = new TreeMap<>(Map.of("plan", texts, "warnings", warnings, "byHand", false));
        if (options.dryRun) {
            invocation.output().statement("Dry run: nothing was changed.", fields);
            return ExitCode.OK;
        }
        if (!texts.isEmpty()) {
            confirmation.require(invocation.terminal(), "change this machine as the plan says");
            state.save();
            carryOut(plan.steps());
        }
        return finish(state, plan, fields);
    }

    private void requireSource(HsmConfig config, String source) {
        if (part.place(config, source).isEmpty() && !Files.isRegularFile(Path.of(source))) {
            throw new CliException(ExitCode.NOT_FOUND, "--restore: there is no " + source + ": mount its disk");
        }
    }

    private ExitCode compare(Differences differences) {
        if (options.restore != null || options.safe != null) {
            throw Questions.wrong(
                    "this machine has a store, so nothing was changed: to replace it, follow docs/runbooks/backup.md");
        }
        List<String> lines = differences.list();
        String opening = "This server was set up by hand, so nothing was changed. ";
        tell(
                lines.isEmpty()
                        ? List.of(opening + "It does not differ from a new one.")
                        : numbered(opening + "To make it like a new one:", lines));
        ExitCode health = system.doctor();
        invocation.output().statement(List.of(), Map.of("plan", lines, "warnings", List.of(), "byHand", true));
        return lines.isEmpty() ? health : ExitCode.PROBLEMS;
    }

    private void carryOut(List<Step> steps) {
        for (int i = 0; i < steps.size(); i++) {
            String position = "Step " + (i + 1) + " of " + steps.size();
            invocation.remark(position + ".");
            try {
                steps.get(i).action().run();
            } catch (CliException | HsmException e) {
                invocation.remark(
                        position + " has failed. Mend the cause, and run the command again: it goes on from here.");
                throw e;
            }
        }
    }

    private ExitCode finish(InitState state, ServerPlan plan, Map<String, Object> fields) {
        tell(plan.report());
        boolean isTaken = state.has(Item.HANDOVER)
                && (options.taken || state.has(Item.TAKEN) || isTaken(plan.handover(), plan.anchorAdvice()));
        plan.anchorAgain();
        List<String> next = new ArrayList<>(plan.next());
        ExitCode result = plan.result();
        if (state.has(Item.HANDOVER)) {
            Path folder = plan.handover().folder();
            fields.put("handover", folder.toString());
            if (plan.handover().awaitsRemoval()) {
                next.add(folder + " can still be read on this machine, and may be the only copy. " + REMOVAL
                        + " Then run `ferrohsm server init --taken`.");
                result = isTaken && result == ExitCode.OK ? ExitCode.PROBLEMS : result;
            } else if (isTaken) {
                tell(List.of(plan.handover().release()));
            } else {
                next.add("Hand out " + folder + " as its README.txt says, and run `ferrohsm server init --taken`.");
            }
        }
        ExitCode health = system.doctor();
        if (state.has(Item.NEXT)) {
            next.add(state.get(Item.NEXT));
            state.clear(Item.NEXT).save();
        }
        fields.put("notes", plan.report());
        fields.put("next", next);
        invocation.output().statement(next.isEmpty() ? List.of() : numbered("Next:", next), fields);
        return result == ExitCode.OK ? health : result;
    }

    private boolean isTaken(Handover handover, String anchorAdvice) {
        return confirmation.wouldAsk(invocation.terminal())
                && invocation
                        .terminal()
                        .line((anchorAdvice.isEmpty() ? "" : anchorAdvice + "\n") + handover.folder()
                                + " has what must leave this machine, and a README.txt that says who gets what.\n"
                                + (handover.awaitsRemoval()
                                        ? REMOVAL + " Then type taken"
                                        : "Copy it to another machine now, for example with scp -r. Then type taken, which deletes it here")
                                + ", or press Enter to do it later: ")
                        .filter(answer -> answer.strip().equals("taken"))
                        .isPresent();
    }

    /** With JSON, the result comes at the end. */
    private void tell(List<String> lines) {
        if (invocation.options().format() == OutputFormat.text) {
            invocation.output().statement(lines, Map.of());
            invocation.out().flush();
        } else {
            lines.forEach(invocation::remark);
        }
    }

    private static List<String> numbered(String heading, List<String> items) {
        List<String> lines = new ArrayList<>(List.of(heading));
        for (int i = 0; i < items.size(); i++) {
            List<String> parts = items.get(i).lines().toList();
            lines.add(String.format(Locale.ROOT, "%3d. %s", i + 1, parts.get(0)));
            parts.stream().skip(1).forEach(part -> lines.add("       " + part));
        }
        return lines;
    }
}
