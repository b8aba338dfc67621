// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.file.Path;
import java.util.List;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.change.RequestFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code approval sign}. */
@Command(
        name = "sign",
        description = {
            "signs a verdict on an exported request; needs no store",
            "Shows the request first. Read it carefully: nothing outside the file is checked."
        })
public final class ApprovalSign extends Verb {
    @Parameters(paramLabel = "FILE", description = "the file that `approval export` wrote")
    Path file = Path.of("");

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "a new file for the signed verdict")
    Path out = Path.of("");

    @Option(names = "--verdict", paramLabel = "VERDICT", description = "approve (default), deny or revoke")
    Verdict verdict = Verdict.APPROVE;

    @Mixin
    RequestView view = new RequestView();

    @Mixin
    ApproverKeyOption key = new ApproverKeyOption();

    @Mixin
    CommentOption comment = new CommentOption();

    @Mixin
    Confirmation confirmation = new Confirmation();

    ApprovalSign(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        String typed = comment.checked();
        RequestFile exported = RequestFiles.read(TextFile.ascii(file), file.toString());
        Request request = exported.request();
        List<ShownRequest> shown = List.of(ShownRequest.of(exported));
        String said = VoteComment.of(
                invocation, view.present(invocation, shown, verdict).get(0), verdict, typed);
        RequestView.confirm(invocation, shown, verdict, confirmation);
        Vote vote = Vote.cast(
                request.digest(), verdict, key.open(invocation), Machine.clock().millis(), said);
        OutputFile.write(
                out,
                false,
                writer -> writer.write(Armour.VOTE.write(request.id().toString(), vote.encode())));
        invocation.remark("Wrote your verdict to " + out
                + ". Run `ferrohsm approval import` with it on the machine that has the request.");
        return ExitCode.OK;
    }
}
