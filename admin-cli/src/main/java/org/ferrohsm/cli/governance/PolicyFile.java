// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.file.Path;
import org.ferrohsm.cli.command.TextFile;
import picocli.CommandLine.Parameters;

/** The argument that names a policy document. */
final class PolicyFile {
    @Parameters(paramLabel = "FILE", description = "the policy, a JSON file (docs/spec/policy.md)")
    Path file = Path.of("");

    byte[] text() {
        return TextFile.read(file);
    }
}
