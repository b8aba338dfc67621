// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ServiceFolder;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.ChangeOperations.Attachment;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.Task;
import org.ferrohsm.core.admin.ChangeOperations.TaskOutcome;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Kind;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** An everyday task: one change that starts from what the token has, so that nobody has to edit a file. */
abstract class TaskVerb extends Verb {
    /** The second paragraph of each task's help. */
    static final String ONE_REQUEST =
            "Under a policy, all of it is one request: the command ends with 17 until that is approved, and can be repeated.";

    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption soPin = new SoPinOption();

    @Option(names = "--dry-run", description = "shows the difference, and changes nothing")
    boolean dryRun;

    @Option(names = "--again", description = "asks anew for a change that somebody has denied")
    boolean again;

    TaskVerb(Invocation invocation) {
        super(invocation);
    }

    /** The token, with a session that sees only what is public. */
    record Target(Hsm hsm, Token token) {
        /** A file that declares only {@code content} for this token. */
        Declaration declaration(ObjectNode content, List<Attachment> attachments, Invocation invocation) {
            ObjectNode file = JsonNodeFactory.instance.objectNode().put("ferrohsm-apply", 1);
            file.putObject("tokens").set(token.info().label(), content);
            return new Declaration(
                    Path.of("task").toAbsolutePath().toString(),
                    file.toString().getBytes(StandardCharsets.UTF_8),
                    attachments,
                    invocation.config().value(ConfigKey.SERVE_URL));
        }
    }

    abstract Task task(Target target);

    /** A verb that can make API tokens has options for them. */
    ApiTokenFiles apiTokens() {
        return new ApiTokenFiles();
    }

    /** What to do about a denial. */
    String afterDenial() {
        return "Ask anew with --again.";
    }

    /** Ends what is outside the change once it has been made, and says what is left to do. The session is the SO's. */
    List<String> conclude(Target target, Session session) {
        return List.of();
    }

    /** A task works as {@code apply} does, and even one that adds something can make the policy stricter. */
    @Override
    protected boolean mayTakeRights() {
        return !dryRun;
    }

    @Override
    protected final ExitCode run() {
        ServiceFolder folder = new ServiceFolder(invocation.config());
        Options options = new Options(
                dryRun ? Mode.DRY_RUN : Mode.CHECK, false, again, Optional.empty(), folder.defaultAccount(), List.of());
        ApplyReport report =
                new ApplyReport(invocation, new ApplyReport.Advice("give a public key with --public", afterDenial()));
        try (Hsm hsm = invocation.open()) {
            Target target = new Target(hsm, choice.in(hsm));
            Task task = task(target);
            Session session = soPin.login(invocation, hsm, target.token());
            TaskOutcome first = hsm.admin().changes().perform(session.handle(), task, options);
            report.begin(target.token().info().label());
            if (dryRun) {
                report.end(first.outcome(), false, List.of(), Report.NONE);
                return report.finish(true);
            }
            if (writesServiceFiles(first)) {
                folder.requireWritable(options.defaultAccount());
            }
            first.apiTokensFor().forEach(apiTokens()::requireWritable);
            Outcome last = new ChangeRun(
                            invocation, hsm, session, target.token().slot(), report)
                    .run(first.outcome(), options, each -> {
                        TaskOutcome done = hsm.admin().changes().perform(session.handle(), task, each);
                        done.apiTokens().stream().map(apiTokens()::write).forEach(report::add);
                        if (ChangeRun.isDone(done.outcome())) {
                            conclude(target, session).forEach(report::add);
                        }
                        return done.outcome();
                    });
            if (ChangeRun.isDone(last) && !first.apiTokensFor().isEmpty()) {
                awaitSaved(hsm, session);
            }
        }
        return report.finish(false);
    }

    /** Waits for the backup of new keys, which the core leaves to a caller who must first keep API tokens. */
    private static void awaitSaved(Hsm hsm, Session session) {
        try {
            hsm.admin().keys().awaitSaved(session.handle());
        } catch (HsmException e) {
            throw e.withPrefix("the change was made, and its API tokens were written, but ");
        }
    }

    private static boolean writesServiceFiles(TaskOutcome planned) {
        return planned.outcome().text().stream()
                        .mapToLong(text ->
                                ChangeText.decode(text).steps(Kind.CREDENTIAL).size())
                        .sum()
                > planned.apiTokensFor().size();
    }
}
