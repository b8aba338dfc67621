// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Safekeeping;
import org.ferrohsm.cli.command.ServiceFolder;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.UnknownNames;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Account;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.Status;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.apply.DeclaredToken;
import org.ferrohsm.core.apply.Plan;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.TokenLabels;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code apply}. */
@Command(
        name = "apply",
        description = {
            "makes tokens, keys, people, clients and the policy what a file says",
            "Under a policy, each token's change is one request: the command ends with 17 until it is approved, and can be"
                    + " repeated at any time. It never destroys or replaces a key."
        })
public final class Apply extends Verb {
    @Parameters(paramLabel = "FILE", arity = "0..1", description = "a JSON file (docs/use/apply.md)")
    @Nullable
    Path file;

    @Option(
            names = "--export",
            description = "changes nothing, and writes FILE (default: " + Export.FILE
                    + ") from the tokens, with the policy and the public keys beside it; FILE can also be a folder")
    boolean export;

    @Option(names = "--replace", description = "with --export, replaces files that differ")
    boolean replace;

    @Option(names = "--token", paramLabel = "LABEL", description = "only this token of the file (default: all)")
    @Nullable
    String only;

    @Mixin
    SoPinOption soPin = new SoPinOption();

    @Option(
            names = "--pin",
            paramLabel = "SOURCE",
            description =
                    "the user PIN of a new token: env:NAME or file:PATH (default: prompt; without a terminal, none)")
    @Nullable
    String pin;

    @Option(names = "--dry-run", description = "shows the difference, and changes nothing")
    boolean dryRun;

    @Option(
            names = "--prune",
            description = "removes the people, clients, credentials and webhooks that the file lacks")
    boolean prune;

    @Option(names = "--again", description = "asks anew for what somebody has denied, revoked or removed")
    boolean again;

    @Option(
            names = "--account",
            paramLabel = "USER",
            description =
                    "the user that the service runs as (default: as before, or you; for root, the owner of serve.folder)")
    @Nullable
    String account;

    public Apply(Invocation invocation) {
        super(invocation);
    }

    /** A token of the file, with the first look at it. It has no session if it does not exist yet. */
    private record Target(DeclaredToken declared, Optional<Session> session, long slot, Outcome outcome) {}

    /** A dry run and an export change nothing. */
    @Override
    protected boolean mayTakeRights() {
        return !dryRun && !export;
    }

    @Override
    protected ExitCode run() {
        if (export) {
            if (dryRun || prune || again || pin != null || account != null) {
                throw new CliException(
                        ExitCode.USAGE,
                        "--export changes no token, so it takes no --dry-run, --prune, --again, --pin or --account");
            }
            return new Export(invocation, soPin, replace).run(Optional.ofNullable(file), Optional.ofNullable(only));
        }
        if (file == null || replace) {
            throw new CliException(
                    ExitCode.USAGE,
                    replace ? "--replace needs --export" : "name the FILE to apply, or write one with --export");
        }
        ApplyInput input = ApplyInput.read(invocation, file);
        List<DeclaredToken> tokens = input.tokens(Optional.ofNullable(only));
        ServiceFolder folder = new ServiceFolder(invocation.config());
        Options options = new Options(
                dryRun ? Mode.DRY_RUN : Mode.CHECK,
                prune,
                again,
                Optional.ofNullable(account).map(Account::of),
                folder.defaultAccount(),
                List.of());
        ApplyReport report = new ApplyReport(invocation, ApplyReport.OF_FILE);
        try (Hsm hsm = invocation.open()) {
            // A mistake in the last token must not leave the first one changed.
            List<Target> targets = tokens.stream()
                    .map(token -> look(hsm, input, token, options))
                    .toList();
            if (!dryRun && tokens.stream().anyMatch(DeclaredToken::hasServiceFiles)) {
                folder.requireWritable(options.account().orElse(options.defaultAccount()));
            }
            for (Target target : targets) {
                report.begin(target.declared.label());
                if (dryRun) {
                    report.end(target.outcome, target.session.isEmpty(), List.of(), Report.NONE);
                } else if (target.session.isPresent()) {
                    apply(hsm, input.declaration(), target, options, report);
                } else {
                    Target created = create(hsm, target, report);
                    try {
                        apply(hsm, input.declaration(), created, options, report);
                    } catch (HsmException | CliException e) {
                        takeBack(hsm, created, report);
                        throw e;
                    }
                }
            }
        }
        return report.finish(dryRun);
    }

    private Target look(Hsm hsm, ApplyInput input, DeclaredToken declared, Options options) {
        Optional<Token> token = find(hsm, declared.label());
        if (token.isEmpty()) {
            TokenLabels.requireDistinct(declared.label(), hsm.labels());
            TokenLabels.requireDistinct(
                    declared.label(),
                    input.all().stream().map(DeclaredToken::label).toList());
            declared.policy().ifPresent(hsm::checkPolicy);
            declared.checkModules();
            Outcome planned =
                    Plan.forNewToken(declared, options, Machine.clock().instant());
            UnknownNames.inNewToken(invocation).check(declared);
            return new Target(declared, Optional.empty(), -1, planned);
        }
        try (SecretBytes secret = soPin.current(invocation, declared.label())) {
            Session session = hsm.login(token.get(), Cku.CKU_SO, secret);
            Outcome planned = hsm.admin().changes().apply(session.handle(), input.declaration(), options);
            UnknownNames.in(invocation, hsm, session).check(declared);
            return new Target(declared, Optional.of(session), token.get().slot(), planned);
        }
    }

    private static Optional<Token> find(Hsm hsm, String label) {
        List<Token> found = hsm.tokens().stream()
                .filter(token -> token.info().label().equals(label))
                .toList();
        if (found.isEmpty()) {
            // A damaged token may have this label. Asking for it fails with the reason.
            hsm.damagedSlots().forEach(hsm::token);
        }
        if (found.size() > 1) {
            throw new CliException(
                    ExitCode.AMBIGUOUS,
                    "the file cannot say which token it means: "
                            + found.stream().map(Token::described).collect(Collectors.joining("; ")));
        }
        return found.stream().findFirst();
    }

    private void apply(Hsm hsm, Declaration declaration, Target target, Options options, ApplyReport report) {
        Session session = target.session.orElseThrow();
        new ChangeRun(invocation, hsm, session, target.slot, report).run(target.outcome, options, each -> {
            Outcome outcome = hsm.admin().changes().apply(session.handle(), declaration, each);
            if (hasRemovedApprover(outcome)) {
                KeptShares.warnings(hsm).forEach(report::add);
            }
            return outcome;
        });
    }

    private static boolean hasRemovedApprover(Outcome outcome) {
        return outcome.status() == Status.APPLIED
                && outcome.text().stream()
                        .flatMap(text -> ChangeText.decode(text).steps(Kind.APPROVER).stream())
                        .anyMatch(step -> step.after().isEmpty());
    }

    private Target create(Hsm hsm, Target target, ApplyReport report) {
        String label = target.declared.label();
        boolean hasUser = pin != null || invocation.terminal().isWatched();
        try (SecretBytes officer = invocation.pins().fresh(soPin.pin, "SO PIN of " + label, "--so-pin");
                SecretBytes user = hasUser
                        ? invocation.pins().fresh(pin, "user PIN of " + label, "--pin")
                        : SecretBytes.adopt(new byte[0])) {
            boolean isNew = hsm.admin().changes().createToken(label, target.declared.profile(), officer, user);
            Token token = find(hsm, label).orElseThrow();
            if (isNew) {
                report.created(token, hasUser);
                if (report.isForPeople()) {
                    Safekeeping.afterNewToken(invocation, hsm);
                }
            }
            return new Target(
                    target.declared, Optional.of(hsm.login(token, Cku.CKU_SO, officer)), token.slot(), target.outcome);
        }
    }

    /** A token that this run has created would keep its label and its PINs, whatever the corrected file says. */
    private void takeBack(Hsm hsm, Target target, ApplyReport report) {
        if (!report.hasCreated()) {
            return;
        }
        String token = "The new token " + target.declared.label();
        try {
            invocation.remark(
                    hsm.admin()
                                    .changes()
                                    .removeEmptyToken(
                                            target.session.orElseThrow().handle())
                            ? token + " has been removed again."
                            : token + " stays, because it is no longer empty.");
        } catch (HsmException e) {
            invocation.remark(token + " stays: " + e.getMessage() + ". `ferrohsm token delete` removes it.");
        }
    }
}
