// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ferrohsm.cli.output.ExitCode;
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
    /** The nouns in the order of the help, with what makes their verbs. */
    private static final Map<Class<?>, Function<Invocation, List<? extends Callable<Integer>>>> NOUNS = nouns();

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
        for (var noun : NOUNS.entrySet()) {
            if (words.size() >= 2 && isNamed(noun.getKey(), words.get(0))) {
                for (Callable<Integer> verb : noun.getValue().apply(invocation)) {
                    if (isNamed(verb.getClass(), words.get(1))) {
                        return new CommandLine(new FerroHsm(invocation.options()))
                                .addSubcommand(new CommandLine(noun.getKey()).addSubcommand(verb));
                    }
                }
            }
        }
        return commandLine(invocation, words::contains);
    }

    private static CommandLine commandLine(Invocation invocation, Predicate<String> wanted) {
        CommandLine root = new CommandLine(new FerroHsm(invocation.options()));
        NOUNS.forEach((noun, verbs) -> {
            CommandLine line = new CommandLine(noun);
            if (wanted.test(line.getCommandName())) {
                verbs.apply(invocation).forEach(line::addSubcommand);
            }
            root.addSubcommand(line);
        });
        root.addSubcommand(new Doctor(invocation))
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
        return root;
    }

    private static Map<Class<?>, Function<Invocation, List<? extends Callable<Integer>>>> nouns() {
        Map<Class<?>, Function<Invocation, List<? extends Callable<Integer>>>> nouns = new LinkedHashMap<>();
        nouns.put(
                TokenCommand.class,
                run -> List.of(
                        new TokenInit(run),
                        new TokenList(run),
                        new TokenShow(run),
                        new TokenSetPin(run),
                        new TokenUnlock(run),
                        new TokenResetTries(run)));
        nouns.put(UserCommand.class, run -> List.of(new UserAdd(run), new UserList(run), new UserRemove(run)));
        nouns.put(
                KeyCommand.class,
                run -> List.of(
                        new KeyGenerate(run),
                        new KeyList(run),
                        new KeyShow(run),
                        new KeyTag(run),
                        new KeyTrust(run),
                        new KeyTemplate(run),
                        new KeyImport(run),
                        new KeyExport(run),
                        new KeySign(run),
                        new KeyVerify(run),
                        new KeyEncrypt(run),
                        new KeyDecrypt(run),
                        new KeyRotate(run),
                        new KeyTransition.Suspend(run),
                        new KeyTransition.Resume(run),
                        new KeyTransition.Retire(run),
                        new KeyTransition.Compromise(run),
                        new KeyTransition.Archive(run),
                        new KeyTransition.Recall(run),
                        new KeyTransition.Trash(run),
                        new KeyTransition.Restore(run),
                        new KeyTransition.Purge(run),
                        new KeyDestroy(run)));
        nouns.put(
                JobCommand.class,
                run -> List.of(
                        new JobVerb.Start(run),
                        new JobVerb.Listing(run),
                        new JobVerb.Pause(run),
                        new JobVerb.Resume(run),
                        new JobVerb.Cancel(run)));
        nouns.put(
                CertCommand.class,
                run -> List.of(
                        new CertSelfSign(run),
                        new CertRequest(run),
                        new CertSign(run),
                        new CertImport(run),
                        new CertExport(run),
                        new CertList(run),
                        new CertShow(run)));
        nouns.put(
                ApproverCommand.class,
                run -> List.of(
                        new ApproverKeygen(run),
                        new ApproverEnroll(run),
                        new ApproverList(run),
                        new ApproverRemove(run)));
        nouns.put(
                PolicyCommand.class,
                run -> List.of(
                        new PolicyCheck(run),
                        new PolicyShow(run),
                        new PolicyDiff(run),
                        new PolicyApply(run),
                        new PolicyExplain(run)));
        nouns.put(
                ApprovalCommand.class,
                run -> List.of(
                        new ApprovalList(run),
                        new ApprovalWatch(run),
                        new ApprovalShow(run),
                        new ApprovalVote.Approve(run),
                        new ApprovalVote.Deny(run),
                        new ApprovalVote.Revoke(run),
                        new ApprovalExport(run),
                        new ApprovalSign(run),
                        new ApprovalImport(run)));
        nouns.put(
                ClientCommand.class,
                run -> List.of(
                        new ClientAdd(run),
                        new ClientList(run),
                        new ClientToken(run),
                        new ClientCertificate(run),
                        new ClientJwt(run),
                        new ClientRevoke(run),
                        new ClientRemove(run)));
        nouns.put(
                IssuerCommand.class,
                run -> List.of(
                        new IssuerChange.Create(run),
                        new IssuerList(run),
                        new IssuerChange.Audiences(run),
                        new IssuerChange.Import(run),
                        new IssuerChange.ImportSecret(run),
                        new IssuerCheck(run),
                        new IssuerReport(run),
                        new IssuerChange.Rotate(run),
                        new IssuerChange.Revoke(run),
                        new IssuerChange.Remove(run)));
        nouns.put(
                AuditCommand.class,
                run -> List.of(
                        new AuditShow(run),
                        new AuditVerify(run),
                        new AuditExport(run),
                        new AuditCheckpoint(run),
                        new AuditAnchor(run),
                        new AuditPrune(run),
                        new AuditProve(run)));
        nouns.put(
                SealCommand.class,
                run -> List.of(
                        new SealStatus(run),
                        new SealChange.Init(run),
                        new SealChange.Add(run),
                        new SealChange.Rotate(run),
                        new SealChange.Remove(run),
                        new SealRotateRoot(run),
                        new SealUnseal(run)));
        nouns.put(
                BackupCommand.class,
                run -> List.of(new BackupCreate(run), new BackupVerify(run), new BackupRestore(run)));
        nouns.put(StoreCommand.class, run -> List.of(new StoreStatus(run), new StoreCopy(run), new StoreMigrate(run)));
        nouns.put(
                ImportCommand.class,
                run -> List.of(
                        new ImportSoftHsm(run),
                        new ImportNss(run),
                        new ImportFiles.Pkcs12(run),
                        new ImportFiles.Pem(run),
                        new ImportPkcs11(run)));
        return nouns;
    }

    private static boolean isNamed(Class<?> command, String name) {
        return command.getAnnotation(Command.class).name().equals(name);
    }

    private static Map<String, String> exitCodes() {
        Map<String, String> meanings = new LinkedHashMap<>();
        for (ExitCode exit : ExitCode.values()) {
            meanings.put(Integer.toString(exit.code()), exit.meaning());
        }
        meanings.put("40-67", "`audit verify` found damage in the log");
        meanings.put("70", "no Java was found");
        return meanings;
    }
}
