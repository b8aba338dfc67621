// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.text.ArmouredFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code approval import}. */
@Command(name = "import", description = "imports a verdict that `approval sign` has written")
public final class ApprovalImport extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Parameters(paramLabel = "FILE", description = "the signed verdict")
    Path file = Path.of("");

    ApprovalImport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        ArmouredFile content = Armour.VOTE.read(TextFile.ascii(file), file.toString());
        Vote vote = content.decode(ApprovalImport::vote);
        try (Hsm hsm = invocation.open()) {
            RequestRecord after = hsm.requests(choice.in(hsm)).vote(UUID.fromString(content.id()), vote);
            String state = after.state().name().toLowerCase(Locale.ROOT);
            invocation
                    .output()
                    .statement(
                            "Request " + content.id() + " is " + state + ".",
                            Map.of("id", content.id(), "state", state));
        }
        return ExitCode.OK;
    }

    private static Vote vote(byte[] bytes) {
        try {
            return Vote.decode(bytes);
        } catch (CborException e) {
            throw Fault.DATA_INVALID.because("the verdict is damaged: " + e.getMessage(), e);
        }
    }
}
