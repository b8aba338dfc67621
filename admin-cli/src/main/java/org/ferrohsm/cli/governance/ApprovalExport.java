// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.file.Path;
import java.util.Map;
import org.ferrohsm.cli.command.FormatOption;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.change.RequestFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code approval export}. */
@Command(name = "export", description = "writes a request to a file, for an approver on another machine")
public final class ApprovalExport extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    RequestChoice request = new RequestChoice();

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "a new file")
    Path out = Path.of("");

    @Mixin
    FormatOption format = new FormatOption();

    ApprovalExport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        format.checked();
        try (Hsm hsm = invocation.open()) {
            Requests requests = request.among(invocation, hsm, choice);
            RequestRecord record = request.in(requests);
            String id = record.request().id().toString();
            RequestFile file = requests.file(record.request());
            OutputFile.write(out, false, writer -> writer.write(file.write()));
            invocation.output().statement("Wrote request " + id + " to " + out + ".", Map.of("id", id));
        }
        return ExitCode.OK;
    }
}
