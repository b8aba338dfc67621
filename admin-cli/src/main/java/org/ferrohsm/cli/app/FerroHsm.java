// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.ferrohsm.cli.apply.Apply;
import org.ferrohsm.cli.apply.ClientRenew;
import org.ferrohsm.cli.apply.PersonCommand;
import org.ferrohsm.cli.apply.ProjectCommand;
import org.ferrohsm.cli.audit.AuditCommand;
import org.ferrohsm.cli.cert.CertCommand;
import org.ferrohsm.cli.client.ClientCommand;
import org.ferrohsm.cli.client.IssuerCommand;
import org.ferrohsm.cli.client.WebhookCommand;
import org.ferrohsm.cli.command.GlobalOptions;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import org.ferrohsm.cli.command.SecretOption;
import org.ferrohsm.cli.compliance.ComplianceCommand;
import org.ferrohsm.cli.governance.ApprovalCommand;
import org.ferrohsm.cli.governance.ApproverCommand;
import org.ferrohsm.cli.governance.PolicyCommand;
import org.ferrohsm.cli.imports.ImportCommand;
import org.ferrohsm.cli.key.CosignerCommand;
import org.ferrohsm.cli.key.JobCommand;
import org.ferrohsm.cli.key.KeyCommand;
import org.ferrohsm.cli.kubernetes.KubernetesCommand;
import org.ferrohsm.cli.openpgp.OpenPgpCommand;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.server.ServerCommand;
import org.ferrohsm.cli.setup.Setup;
import org.ferrohsm.cli.store.BackupCommand;
import org.ferrohsm.cli.store.SealCommand;
import org.ferrohsm.cli.store.StoreCommand;
import org.ferrohsm.cli.token.TokenCommand;
import org.ferrohsm.cli.token.UserCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;

/** The command with its nouns and verbs. */
@Command(
        name = "ferrohsm",
        description = "Administers FerroHSM: tokens, keys, policies, approvals, the audit log and backups.",
        synopsisSubcommandLabel = "NOUN",
        versionProvider = VersionText.class,
        mixinStandardHelpOptions = true,
        scope = CommandLine.ScopeType.INHERIT)
public final class FerroHsm {
    /** The nouns in the order of the help. */
    private static final List<Noun> NOUNS = List.of(
            new TokenCommand(),
            new UserCommand(),
            new KeyCommand(),
            new JobCommand(),
            new CertCommand(),
            new OpenPgpCommand(),
            new CosignerCommand(),
            new PersonCommand(),
            new ProjectCommand(),
            new ApproverCommand(),
            new PolicyCommand(),
            new ApprovalCommand(),
            new ClientCommand(ClientRenew::new),
            new IssuerCommand(),
            new WebhookCommand(),
            new AuditCommand(),
            new ComplianceCommand(),
            new SealCommand(),
            new BackupCommand(),
            new StoreCommand(),
            new ImportCommand(),
            new ServerCommand(Doctor::new),
            new KubernetesCommand());

    @Mixin
    final GlobalOptions options;

    private FerroHsm(GlobalOptions options) {
        this.options = options;
    }

    /** The command line with all there is. */
    public static CommandLine commandLine(Invocation invocation) {
        return commandLine(invocation, noun -> true);
    }

    /**
     * The command line for one run. Reading the options of all verbs takes half a second, so it has only the verb that
     * {@code words} begin with, or else the verbs of the nouns among them.
     */
    public static CommandLine commandLine(Invocation invocation, List<String> words) {
        for (Noun noun : NOUNS) {
            if (words.size() >= 2 && isNamed(noun, words.get(0))) {
                for (Callable<Integer> verb : noun.verbs(invocation)) {
                    if (isNamed(verb, words.get(1))) {
                        return SecretOption.inheritedBelow(new CommandLine(new FerroHsm(invocation.options()))
                                .addSubcommand(new CommandLine(noun).addSubcommand(verb)));
                    }
                }
            }
        }
        return commandLine(invocation, words::contains);
    }

    private static CommandLine commandLine(Invocation invocation, Predicate<String> wanted) {
        CommandLine root = new CommandLine(new FerroHsm(invocation.options()));
        NOUNS.forEach(noun -> {
            CommandLine line = new CommandLine(noun);
            if (wanted.test(line.getCommandName())) {
                // A method reference here would keep CommandLine out of the class-data archive.
                for (Callable<Integer> verb : noun.verbs(invocation)) {
                    line.addSubcommand(verb);
                }
            }
            root.addSubcommand(line);
        });
        root.addSubcommand(new Setup(invocation))
                .addSubcommand(new Apply(invocation))
                .addSubcommand(new Doctor(invocation))
                .addSubcommand(new Maintain(invocation))
                .addSubcommand(new SelfTestCommand(invocation))
                .addSubcommand(new RandomBytes(invocation))
                .addSubcommand(new Shell(invocation))
                .addSubcommand(new DaemonCommand())
                .addSubcommand(new ServeCommand())
                .addSubcommand(new Completion(invocation))
                .addSubcommand(new HelpCommand());
        root.getCommandSpec()
                .usageMessage()
                .exitCodeListHeading("Exit codes:%n")
                .exitCodeList(exitCodes());
        return SecretOption.inheritedBelow(root);
    }

    private static boolean isNamed(Object command, String name) {
        return command.getClass().getAnnotation(Command.class).name().equals(name);
    }

    private static Map<String, String> exitCodes() {
        Map<String, String> meanings = new LinkedHashMap<>();
        for (ExitCode exit : ExitCode.values()) {
            meanings.put(Integer.toString(exit.code()), exit.meaning());
        }
        meanings.put("40-69", "`audit verify` found damage in the log (docs/spec/audit.md)");
        meanings.put("70", "no Java was found");
        return meanings;
    }
}
