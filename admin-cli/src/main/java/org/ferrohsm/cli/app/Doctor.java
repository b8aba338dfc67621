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
import org.ferrohsm.cli.command.ServiceAccount;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.doctor.Contents;
import org.ferrohsm.cli.doctor.DropInFindings;
import org.ferrohsm.cli.doctor.Findings;
import org.ferrohsm.cli.doctor.Installation;
import org.ferrohsm.cli.doctor.NodeFindings;
import org.ferrohsm.cli.doctor.ProgramsHome;
import org.ferrohsm.cli.doctor.ServiceFolderFindings;
import org.ferrohsm.cli.doctor.StoreFiles;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.server.ServerCommand;
import org.ferrohsm.client.Session;
import org.ferrohsm.client.remote.NodeCheck;
import org.ferrohsm.core.access.ServiceAccounts;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.config.IneffectiveSetting;
import org.ferrohsm.core.config.RemoteFile;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.findings.FindingKind;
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
                findings.addAll(Findings.of(IneffectiveSetting.ofProgram(values)));
                for (Path file : RemoteFile.named(remote.get())) {
                    List<NodeCheck> checks = NodeCheck.of(file, timeout, System::nanoTime);
                    findings.addAll(
                            NodeFindings.of(file, checks, Machine.clock().instant()));
                }
            } else {
                examine(invocation.config(), findings);
            }
        } catch (HsmException e) {
            findings.add(problem("configuration", e));
        }
        return Findings.print(invocation.output(), findings);
    }

    private void examine(HsmConfig config, List<Finding> findings) {
        if (config.value(ConfigKey.MODE).equals("daemon")) {
            new ServerCommand(Doctor::new)
                    .failedUnit(invocation)
                    .ifPresent(why -> findings.add(Findings.error("daemon", why, "")));
        }
        StoreFiles files = new StoreFiles(config);
        Optional<Hsm> daemon = invocation.daemon();
        findings.add(files.configuration());
        findings.addAll(DropInFindings.of(config.values(), invocation.surroundings()));
        findings.addAll(Findings.of(Invocation.ineffectiveSettings(config.values(), daemon)));
        if (daemon.isEmpty()) {
            files.withoutDaemon().ifPresent(findings::add);
            findings.addAll(files.findings());
        }
        findings.addAll(new ProgramsHome(System.getProperty("ferrohsm.home"), invocation.surroundings()).findings());
        if (daemon.isEmpty() && !files.exist()) {
            return;
        }
        try (Hsm hsm = daemon.orElseGet(() -> Hsm.open(config))) {
            List<Finding> ofKeys = new ArrayList<>();
            Optional<Session> user = keys || pin.isGiven() ? examineKeys(hsm, ofKeys) : Optional.empty();
            List<Finding> listed = listed(hsm, user);
            findings.addAll(listed);
            // A store that does not open also fails the login.
            ofKeys.stream()
                    .filter(own -> listed.stream().noneMatch(each -> each.text().equals(own.text())))
                    .forEach(findings::add);
            if (listed.stream().noneMatch(each -> is(each, FindingKind.STORE) && each.level() == Level.ERROR)) {
                examineService(config, hsm, findings);
                if (!keys && !pin.isGiven() && !hsm.tokens().isEmpty()) {
                    findings.add(Findings.ok(
                            "keys",
                            "not checked: add --keys, which needs a PIN, to find names for `ferrohsm key repair`"));
                }
            }
        } catch (HsmException e) {
            findings.add(problem("store", e));
        }
    }

    private static List<Finding> listed(Hsm hsm, Optional<Session> user) {
        return hsm.admin().findings().examine(user.map(Session::handle));
    }

    /** The daemon cannot read the service's folder. */
    private static void examineService(HsmConfig config, Hsm hsm, List<Finding> findings) {
        if (config.isDropIn()) {
            return;
        }
        if (findings.stream().noneMatch(each -> is(each, FindingKind.SERVICE_CERTIFICATE))) {
            findings.addAll(ServiceFolderFindings.of(
                    Path.of(config.value(ConfigKey.SERVE_FOLDER)),
                    Machine.clock().instant()));
        }
        hsm.tokens()
                .forEach(token -> ServiceAccount.lostFiles(config, hsm, hsm.session(token))
                        .ifPresent(problem -> findings.add(Findings.warning(
                                "slot:" + token.slot() + " clients", problem, ServiceAccounts.ADVICE))));
    }

    /** Returns the session of the login, if that has worked. */
    private Optional<Session> examineKeys(Hsm hsm, List<Finding> findings) {
        String check = "store";
        try {
            Token token = choice.in(hsm);
            check = "slot:" + token.slot() + " keys";
            Session session = pin.login(invocation, hsm, token);
            findings.addAll(KeyFindings.of(token, hsm.admin().keys().review(session.handle())));
            findings.addAll(NameFindings.clashes(hsm, session, token));
            findings.addAll(KeyFindings.unfetchable(hsm, session, token));
            return Optional.of(session);
        } catch (HsmException e) {
            findings.add(problem(check, e));
            return Optional.empty();
        }
    }

    private static boolean is(Finding finding, FindingKind kind) {
        return finding.kind().equals(kind.toString());
    }

    private static Finding problem(String check, HsmException e) {
        return Findings.error(check, String.valueOf(e.getMessage()), "");
    }
}
