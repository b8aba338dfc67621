// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.governance.policy.JsonFields;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.governance.policy.PolicyUpgrade;
import org.ferrohsm.core.governance.policy.PolicyWording;
import org.ferrohsm.core.text.ShellCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code policy upgrade}. */
@Command(
        name = "upgrade",
        description = {
            "rewrites a policy that has \"ferrohsm-policy\": 1 in the current format",
            "It only writes a file. The policy takes effect when it is applied and approved."
        })
public final class PolicyUpgradeVerb extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "a policy, or a file for `apply` that names policies (default: the policy in force)")
    @Nullable
    Path file;

    @Option(
            names = "--out",
            paramLabel = "NEW",
            description = "a new file for the result (default: the policy's own file, or else policy.json)")
    @Nullable
    Path out;

    /** A policy to upgrade. It has no {@code file} if it is the one in force. {@code tokens} are those that it is known to be for. */
    private record Source(Optional<Path> file, byte[] text, List<Token> tokens) {}

    PolicyUpgradeVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Optional<Path> applyFile = Optional.ofNullable(file).filter(PolicyUpgradeVerb::isApplyFile);
            List<Source> all = applyFile.map(path -> namedIn(hsm, path)).orElseGet(() -> List.of(single(hsm)));
            List<Source> sources = all.stream()
                    .filter(source -> PolicyReader.read(source.text).isOutdated())
                    .toList();
            if (out != null && applyFile.isPresent()) {
                throw new CliException(ExitCode.USAGE, "--out takes one policy: name the policy's own file");
            }
            // A mistake in the last policy must not leave the first one changed.
            List<PolicyUpgrade> upgrades = sources.stream()
                    .map(source -> PolicyUpgrade.of(source.text, versionInForce(hsm, source.tokens)))
                    .toList();
            List<String> lines = new ArrayList<>();
            List<Map<String, Object>> written = new ArrayList<>();
            for (int i = 0; i < sources.size(); i++) {
                PolicyUpgrade upgrade = upgrades.get(i);
                Path target = write(sources.get(i), upgrade.text());
                lines.addAll(describe(target, upgrade));
                written.add(Map.of(
                        "file", target.toString(),
                        "version", upgrade.after().version(),
                        "administered", upgrade.newlyAdministered()));
                if (applyFile.isEmpty()) {
                    lines.add(next(choice.passOn(
                            ShellCommand.of("ferrohsm policy apply").argument(target.toString()))));
                    lines.add(
                            "If a file for `ferrohsm apply` manages this token, put the policy where that file names it, and apply that.");
                }
            }
            if (sources.isEmpty()) {
                lines.add("There is nothing to upgrade: the policy already has a current format.");
            } else {
                applyFile.ifPresent(
                        path -> lines.add(next(ShellCommand.of("ferrohsm apply").argument(path.toString()))));
            }
            invocation.output().statement(lines, Map.of("policies", written));
        }
        return ExitCode.OK;
    }

    private static boolean isApplyFile(Path path) {
        return JsonFields.parse(TextFile.read(path), "file " + path).names().contains("ferrohsm-apply");
    }

    private Source single(Hsm hsm) {
        Path named = file;
        if (named == null) {
            return new Source(Optional.empty(), PolicyShow.present(hsm, choice).text(), List.of(choice.in(hsm)));
        }
        return new Source(
                Optional.of(named), TextFile.read(named), choice.isGiven() ? List.of(choice.in(hsm)) : List.of());
    }

    /** Several tokens can share one policy file. */
    private static List<Source> namedIn(Hsm hsm, Path applyFile) {
        JsonFields tokens =
                JsonFields.parse(TextFile.read(applyFile), "file " + applyFile).object("tokens");
        Map<Path, List<Token>> users = new LinkedHashMap<>();
        for (String label : tokens.names()) {
            String reference = tokens.object(label).optionalText("policy");
            if (reference != null) {
                users.computeIfAbsent(applyFile.resolveSibling(reference).normalize(), path -> new ArrayList<>())
                        .addAll(hsm.tokens().stream()
                                .filter(token -> token.info().label().strip().equals(label))
                                .toList());
            }
        }
        if (users.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND, applyFile + " names no policy: leave it out to upgrade the policy in force");
        }
        return users.entrySet().stream()
                .map(each -> new Source(Optional.of(each.getKey()), TextFile.read(each.getKey()), each.getValue()))
                .toList();
    }

    private static long versionInForce(Hsm hsm, List<Token> tokens) {
        return tokens.stream()
                .flatMap(token ->
                        hsm.admin().governance().policy(hsm.session(token).handle()).stream())
                .mapToLong(policy -> PolicyReader.read(policy.text()).version())
                .max()
                .orElse(0);
    }

    private Path write(Source source, byte[] text) {
        if (out != null || source.file.isEmpty()) {
            Path target = Objects.requireNonNullElse(out, Path.of("policy.json"));
            if (out == null && Files.exists(target)) {
                throw new CliException(
                        ExitCode.USAGE,
                        "policy.json already exists: upgrade it with `ferrohsm policy upgrade policy.json`, or add --out");
            }
            OutputFile.writeBytes(target, false, stream -> stream.write(text));
            return target;
        }
        Path own = source.file.get();
        try {
            // In place, so that the file keeps its owner, permissions and links.
            return Files.write(own, text);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot write " + own + ": name a new file with --out");
        }
    }

    private static List<String> describe(Path target, PolicyUpgrade upgrade) {
        List<String> lines = new ArrayList<>();
        lines.add("Wrote " + target + ", with \"ferrohsm-policy\": "
                + upgrade.after().format() + " and \"version\": "
                + upgrade.after().version() + ". Since the migration, these need the approval of "
                + PolicyWording.people(upgrade.after().administration().quorum())
                + " too, unless you list them in the \"except\" of \"administration\":");
        upgrade.newlyAdministered().forEach(act -> lines.add("  - " + act));
        if (upgrade.after().protectsNames()) {
            lines.add(
                    "A key with an OpenPGP certificate signs only in that format, unless its rule lists more in \"formats\".");
        }
        upgrade.after().rules().stream()
                .filter(rule -> rule.approval() != null && rule.accounts().isEmpty())
                .filter(rule -> rule.operations().stream()
                        .anyMatch(operation -> operation.use().isPresent()))
                .forEach(
                        rule -> lines.add(
                                "Consider listing who may ask in the \"accounts\" of " + rule.named()
                                        + " before the vote. Otherwise `ferrohsm doctor` calls its keys protected only if each approver's account is on record."));
        return lines;
    }

    private static String next(ShellCommand command) {
        return "Nothing has changed in the token yet. To start the vote, run " + command + ".";
    }
}
