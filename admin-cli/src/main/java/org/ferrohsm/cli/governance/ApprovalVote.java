// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.List;
import java.util.UUID;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.TrustOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.remote.ServiceClient;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.people.ApproverKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** What {@code approval approve}, {@code approval deny} and {@code approval revoke} do alike. */
abstract sealed class ApprovalVote extends Verb {
    static final String BY_LINK =
            "REQUEST can also be the request's link. That needs no store: your key signs in to the service.";
    private static final String SEVERAL =
            "For a link to several requests, or ids with commas between them, it checks all before it votes on any.";

    @Command(
            name = "approve",
            description = {"approves a request with your key", BY_LINK, SEVERAL})
    static final class Approve extends ApprovalVote {
        Approve(Invocation invocation) {
            super(invocation, Verdict.APPROVE);
        }
    }

    @Command(
            name = "deny",
            description = {"denies a request with your key, which ends it", BY_LINK, SEVERAL})
    static final class Deny extends ApprovalVote {
        Deny(Invocation invocation) {
            super(invocation, Verdict.DENY);
        }
    }

    @Command(
            name = "revoke",
            description = {"withdraws your approval with your key, as long as it has not been used", BY_LINK, SEVERAL})
    static final class Revoke extends ApprovalVote {
        Revoke(Invocation invocation) {
            super(invocation, Verdict.REVOKE);
        }
    }

    private final Verdict verdict;

    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    RequestChoice request = new RequestChoice();

    @Mixin
    RequestView view = new RequestView();

    @Mixin
    ApproverKeyOption key = new ApproverKeyOption();

    @Mixin
    Confirmation confirmation = new Confirmation();

    @Mixin
    CommentOption comment = new CommentOption();

    @Mixin
    TrustOption trust = new TrustOption();

    ApprovalVote(Invocation invocation, Verdict verdict) {
        super(invocation);
        this.verdict = verdict;
    }

    @Override
    protected ExitCode run() {
        String said = comment.checked();
        if (RemoteRequests.isLink(request.id)) {
            List<UUID> ids = RemoteRequests.idsIn(request.id);
            ServiceClient service = trust.connect(PastedLink.cleaned(request.id), invocation);
            ApproverKey opened = key.open(invocation);
            try (RemoteRequests remote =
                    RemoteRequests.signIn(service, opened, ids.get(0).toString())) {
                new Sitting(invocation, remote, view, confirmation, verdict, said)
                        .decide(remote.fetch(ids), () -> opened);
            }
            return ExitCode.OK;
        }
        if (trust.isGiven()) {
            throw new CliException(ExitCode.USAGE, "--ca goes with a request's link, not with its id");
        }
        try (Hsm hsm = invocation.open()) {
            Requests requests = request.among(invocation, hsm, choice);
            new Sitting(invocation, new BallotBox.Local(requests), view, confirmation, verdict, said)
                    .decide(request.allIn(requests), () -> key.open(invocation));
        }
        return ExitCode.OK;
    }
}
