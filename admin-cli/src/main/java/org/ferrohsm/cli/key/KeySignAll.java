// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code key sign-all}. */
@Command(
        name = "sign-all",
        description = {
            "signs a release with several keys and formats, which approvers decide in one sitting",
            "It opens all requests, waits for them even without --wait, and writes all signatures or none."
        })
public final class KeySignAll extends Verb {
    @Parameters(paramLabel = "FILE", description = "the signing file, in JSON: the keys, formats and files")
    Path file = Path.of("");

    @Mixin
    KeySource keys = new KeySource();

    KeySignAll(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        // A run that ended while one request waits would drop the signatures of the others, and their votes with them.
        invocation.approvals().imply();
        new SigningRun(SigningFile.read(file, invocation)).run(invocation, keys);
        return ExitCode.OK;
    }
}
