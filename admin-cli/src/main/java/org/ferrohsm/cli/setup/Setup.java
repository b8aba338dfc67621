// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.http.WebDocument;
import org.ferrohsm.core.text.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setup}. */
@Command(
        name = "setup",
        description = {
            "writes the files for a release key that only a quorum can use, destroy or replace",
            "It asks for the name, the address, the approvers and the CI job, unless --name, --url and --approvers are given."
                    + " On a server, it knows the first two. It does not touch the store: read the"
                    + " files, then run `ferrohsm apply ferrohsm.json`."
        })
public final class Setup extends Verb {
    private static final String SETTINGS = "service.conf";

    @Mixin
    Answers answers = new Answers();

    @Option(names = "--configure", description = "also add the service's settings to this machine's configuration")
    boolean configure;

    @Option(names = "--out", paramLabel = "FOLDER", description = "where the files go (default: the current folder)")
    Path folder = Path.of("");

    public Setup(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        HsmConfig config = invocation.config();
        String configured = config.value(ConfigKey.SERVE_URL);
        // Before the questions, so that nobody answers them in vain.
        requireNew(List.of(Documents.APPLY, Documents.POLICY, SETTINGS));
        Questions questions = new Questions(
                invocation,
                invocation.terminal().isWatched()
                        && !invocation.terminal().isShell()
                        && !answers.areComplete(configured));
        Plan plan = answers.collect(questions, config, folder);
        ServiceSettings settings = new ServiceSettings(plan.url(), config, config.fileToEdit());
        Map<String, String> files = new LinkedHashMap<>();
        files.put(Documents.APPLY, Documents.applyFile(plan));
        files.put(Documents.POLICY, Documents.policy(plan));
        files.put(SETTINGS, settings.text());
        plan.ci().ifPresent(job -> files.put(job.fileName(), job.step(plan.url())));
        if (lacksChatAddress(plan) && questions.interactive()) {
            chatAddress().ifPresent(address -> files.put(Answers.CHAT_FILE, address + "\n"));
        }
        Readback.check(plan, folder, files);
        boolean adds = addsSettings(questions, settings);
        requireNew(List.copyOf(files.keySet()));
        files.forEach((name, text) -> TextFile.write(folder.resolve(name), text, name.equals(Answers.CHAT_FILE)));
        if (adds) {
            settings.add();
        }
        report(plan, settings, List.copyOf(files.keySet()), adds);
        return ExitCode.OK;
    }

    private void requireNew(List<String> names) {
        try {
            Files.createDirectories(folder.toAbsolutePath());
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE, "cannot create the folder " + folder + ": choose another with --out");
        }
        for (String name : names) {
            if (Files.exists(folder.resolve(name))) {
                throw new CliException(
                        ExitCode.USAGE,
                        folder.resolve(name) + " already exists: edit it, or choose another folder with --out");
            }
            NewFile.requireNew(folder.resolve(name));
        }
    }

    private boolean lacksChatAddress(Plan plan) {
        return plan.chat()
                        .filter(chat -> chat.url().equals("file:" + Answers.CHAT_FILE))
                        .isPresent()
                && !Files.exists(folder.resolve(Answers.CHAT_FILE));
    }

    private Optional<String> chatAddress() {
        while (true) {
            Optional<String> typed = invocation
                    .terminal()
                    .secret("The webhook's address, which is a secret and not shown (Enter skips): ")
                    .map(characters -> new String(characters).strip())
                    .filter(text -> !text.isEmpty());
            if (typed.map(WebDocument::isSafe).orElse(true)) {
                return typed;
            }
            invocation.remark("That will not do: it must begin with https://.");
        }
    }

    private boolean addsSettings(Questions questions, ServiceSettings settings) {
        if (settings.areInForce()) {
            return false;
        }
        Optional<String> obstacle = settings.obstacle();
        if (configure && obstacle.isPresent()) {
            throw new CliException(ExitCode.USAGE, "--configure: " + obstacle.get());
        }
        return obstacle.isEmpty()
                && questions.agrees("--configure", configure, "Add the service's settings to " + settings.file() + "?");
    }

    private void report(Plan plan, ServiceSettings settings, List<String> names, boolean added) {
        List<String> files =
                names.stream().map(name -> folder.resolve(name).toString()).toList();
        List<String> lines = new ArrayList<>(List.of("Wrote " + String.join(", ", files) + "."));
        if (added) {
            lines.add("Added the service's settings to " + settings.file() + ".");
        }
        lines.add("The token is named " + plan.token() + ", and the service is at " + plan.url() + ".");
        lines.add("A release needs " + plan.quorum() + " of " + String.join(", ", plan.approvers())
                + ". A change needs " + plan.quorum() + " of " + String.join(", ", plan.administrators()) + ".");
        List<String> steps = nextSteps(plan, settings, added);
        lines.add("Next:");
        for (int i = 0; i < steps.size(); i++) {
            lines.add("  " + (i + 1) + ". " + steps.get(i));
        }
        invocation.output().statement(lines, Map.of("files", files, "next", steps, "warnings", plan.warnings()));
        invocation.out().flush();
        plan.warnings().forEach(warning -> invocation.remark("Warning: " + warning));
    }

    private List<String> nextSteps(Plan plan, ServiceSettings settings, boolean added) {
        List<String> steps = new ArrayList<>();
        if (!added && !settings.areInForce()) {
            steps.add("Put the lines of " + folder.resolve(SETTINGS)
                    + " into the configuration of the service's machine.");
        }
        boolean isServing = settings.areInForce() && InitMarker.isBeside(settings.config());
        if (!settings.isLocal() && !isServing) {
            steps.add(
                    "Give the service a certificate that browsers trust: tls.crt and tls.key in serve.folder, or serve.acme.");
        }
        settings.advice().ifPresent(steps::add);
        if (lacksChatAddress(plan)) {
            steps.add("Save the webhook's address in " + folder.resolve(Answers.CHAT_FILE) + ".");
        }
        if (plan.chat().filter(chat -> chat.url().matches("file:[^/].*")).isPresent()) {
            steps.add("Keep " + folder.resolve(plan.chat().orElseThrow().url().substring("file:".length()))
                    + " out of version control: whoever has it can post to your chat.");
        }
        if (!isServing) {
            steps.add("Start the service: `systemctl enable --now ferrohsm-serve`, or `ferrohsm serve`.");
        }
        steps.add("Run "
                + ShellCommand.of("ferrohsm apply")
                        .argument(folder.resolve(Documents.APPLY))
                        .option("--wait") + ".");
        plan.ci().ifPresent(job -> steps.addAll(job.advice(folder)));
        steps.add("Then let everybody who logs in get a PIN of their own, with `ferrohsm user request NAME`.");
        steps.add("For OpenPGP signatures, create the second key's certificate: `ferrohsm key export "
                + Documents.OPENPGP_KEY + " --format openpgp --user-id TEXT --out release.asc --wait`."
                + (plan.requesters().isEmpty()
                        ? ""
                        : " Run it as one of " + String.join(", ", plan.requesters()) + ", with their own PIN."));
        return steps;
    }
}
