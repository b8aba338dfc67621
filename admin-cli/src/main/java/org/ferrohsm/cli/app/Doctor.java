// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.doctor.AuditFindings;
import org.ferrohsm.cli.doctor.BackupFindings;
import org.ferrohsm.cli.doctor.Contents;
import org.ferrohsm.cli.doctor.DropInFindings;
import org.ferrohsm.cli.doctor.Finding;
import org.ferrohsm.cli.doctor.Installation;
import org.ferrohsm.cli.doctor.NodeFindings;
import org.ferrohsm.cli.doctor.ProgramsHome;
import org.ferrohsm.cli.doctor.ProtectionFindings;
import org.ferrohsm.cli.doctor.SealFindings;
import org.ferrohsm.cli.doctor.StoreFiles;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.client.remote.NodeCheck;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.config.IneffectiveSetting;
import org.ferrohsm.core.config.RemoteFile;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.protection.Condition;
import org.ferrohsm.crypto.engine.Engines;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code doctor}. */
@Command(
        name = "doctor",
        description =
                "checks the installation, the configuration, and the store or a network client's nodes, and suggests fixes")
public final class Doctor extends Verb {
    @Option(
            names = "--keys",
            description = "also check the keys of a token, and list names that clash and keys that can no longer do"
                    + " everything their attributes allow")
    boolean keys;

    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    Doctor(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Installation installation = new Installation(System.getProperty("ferrohsm.home"));
        List<Finding> findings = new ArrayList<>(installation.findings());
        findings.addAll(Contents.engines(new Engines()));
        try {
            ConfigValues values = invocation.settings();
            Optional<Path> remote = values.remote();
            if (remote.isPresent()) {
                findings.addAll(installation.tls());
                Duration timeout = Duration.ofSeconds(values.number(ConfigKey.REMOTE_TIMEOUT));
                findings.addAll(Finding.of(IneffectiveSetting.ofProgram(values)));
                for (Path file : RemoteFile.named(remote.get())) {
                    List<NodeCheck> checks = NodeCheck.of(file, timeout, System::nanoTime);
                    findings.addAll(
                            NodeFindings.of(file, checks, Machine.clock().instant()));
                    if (checks.stream()
                            .anyMatch(check -> check instanceof NodeCheck.Ready ready && !ready.takesSettings())) {
                        findings.addAll(Finding.of(IneffectiveSetting.onOlderNode(values)));
                    }
                }
            } else {
                examine(invocation.config(), findings);
            }
        } catch (HsmException e) {
            findings.add(problem("configuration", e));
        }
        invocation.output().stream(findings.stream().map(Finding::fields).iterator(), Finding::lines);
        return findings.stream().anyMatch(finding -> finding.status() == Finding.Status.ERROR)
                ? ExitCode.PROBLEMS
                : ExitCode.OK;
    }

    private void examine(HsmConfig config, List<Finding> findings) {
        StoreFiles files = new StoreFiles(config);
        Optional<Hsm> daemon = invocation.daemon();
        findings.add(files.configuration());
        findings.addAll(DropInFindings.of(config.values(), invocation.surroundings()));
        findings.addAll(Finding.of(Invocation.ineffectiveSettings(config.values(), daemon)));
        if (daemon.isEmpty()) {
            findings.addAll(files.findings());
        }
        findings.addAll(new ProgramsHome(System.getProperty("ferrohsm.home"), invocation.surroundings()).findings());
        if (daemon.isEmpty() && !files.exist()) {
            return;
        }
        try (Hsm hsm = daemon.orElseGet(() -> Hsm.open(config))) {
            List<Finding> anchors = List.of();
            try {
                examineContents(hsm, findings);
                hsm.tokens()
                        .forEach(token ->
                                IdentityFindings.account(config, hsm, token).ifPresent(findings::add));
                anchors = AuditFindings.of(hsm.admin().audit());
                findings.addAll(anchors);
            } catch (HsmException e) {
                findings.add(problem("store", e));
            }
            // Last, because the verdicts gain from the login, and from the anchors' answers.
            List<Finding> verdicts = hsm.tokens().stream()
                    .flatMap(token ->
                            ProtectionFindings.of(token.slot(), hsm.protection(hsm.session(token), true)).stream())
                    .toList();
            String keyIsHere = Condition.VERIFICATION_KEY.toString();
            if (!anchors.isEmpty()
                    && verdicts.stream().noneMatch(each -> each.condition().equals(keyIsHere))) {
                AuditFindings.verificationKey(hsm.admin().audit()).ifPresent(findings::add);
            }
            findings.addAll(verdicts);
            hsm.tokens()
                    .forEach(token -> findings.addAll(
                            OpenPgpFindings.of(hsm, token, Machine.clock().instant())));
        } catch (HsmException e) {
            if (!findings.contains(problem("store", e))) {
                findings.add(problem("store", e));
            }
        }
    }

    private void examineContents(Hsm hsm, List<Finding> findings) {
        findings.addAll(SealFindings.of(hsm.admin().seals()));
        findings.addAll(new Contents(hsm.admin().store()).tokens(hsm.tokens()));
        findings.addAll(BackupFindings.of(hsm.admin().store()));
        hsm.tokens().forEach(token -> findings.addAll(NameFindings.policy(hsm, token)));
        hsm.tokens().forEach(token -> findings.addAll(CosignerFindings.of(hsm, token)));
        hsm.tokens().forEach(token -> findings.addAll(IdentityFindings.of(hsm, token)));
        hsm.tokens()
                .forEach(token -> findings.addAll(
                        RevocationFindings.of(hsm, token, Machine.clock().instant())));
        if (keys || pin.isGiven()) {
            findings.addAll(keys(hsm, choice.in(hsm)));
        } else if (!hsm.tokens().isEmpty()) {
            findings.add(new Finding(
                    "keys",
                    Finding.Status.OK,
                    "not checked: add --keys, which needs a PIN, to find names for `ferrohsm key repair`",
                    ""));
        }
    }

    private List<Finding> keys(Hsm hsm, Token token) {
        try {
            Session session = pin.login(invocation, hsm, token);
            List<Finding> findings =
                    new ArrayList<>(KeyFindings.of(token, hsm.admin().keys().review(session.handle())));
            findings.addAll(NameFindings.clashes(hsm, session, token));
            findings.addAll(KeyFindings.unfetchable(hsm, session, token));
            return findings;
        } catch (HsmException e) {
            return List.of(problem("slot:" + token.slot() + " keys", e));
        }
    }

    private static Finding problem(String check, HsmException e) {
        return new Finding(check, Finding.Status.ERROR, String.valueOf(e.getMessage()), "");
    }
}
