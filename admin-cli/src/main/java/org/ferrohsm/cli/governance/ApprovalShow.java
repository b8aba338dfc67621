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
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code approval show}. */
@Command(
        name = "show",
        description = {
            "shows a request: what will be done, with which key, on what data, and who asked for it",
            ApprovalVote.BY_LINK,
            "A link can name several requests, and so can ids with commas between them."
        })
public final class ApprovalShow extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    RequestChoice request = new RequestChoice();

    @Mixin
    RequestView view = new RequestView();

    @ArgGroup(exclusive = false)
    @Nullable
    ApproverKeyOption key;

    @Mixin
    TrustOption trust = new TrustOption();

    ApprovalShow(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (RemoteRequests.isLink(request.id)) {
            return showRemote();
        }
        if (key != null || trust.isGiven()) {
            throw new CliException(ExitCode.USAGE, "--key and --ca go with a request's link, not with its id");
        }
        try (Hsm hsm = invocation.open()) {
            Requests requests = request.among(invocation, hsm, choice);
            boolean same = view.show(invocation, request.allIn(requests));
            return same ? ExitCode.OK : ExitCode.INVALID;
        }
    }

    private ExitCode showRemote() {
        List<UUID> ids = RemoteRequests.idsIn(request.id);
        if (key == null) {
            throw new CliException(
                    ExitCode.USAGE, "the service shows a request only to an approver: name your key with --key FILE");
        }
        try (RemoteRequests remote = RemoteRequests.signIn(
                trust.connect(PastedLink.cleaned(request.id), invocation),
                key.open(invocation),
                ids.get(0).toString())) {
            return view.show(invocation, remote.fetch(ids)) ? ExitCode.OK : ExitCode.INVALID;
        }
    }
}
