// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.apply.ApplyFile;
import org.ferrohsm.core.apply.DeclaredToken;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.policy.WrongLine;

/** Reads the files of {@code setup} as {@code apply} will, before they are written. */
final class Readback {
    /** The chat's address can be supplied later. */
    private static final String SOME_ADDRESS = "https://chat.example.org/hook";

    private Readback() {}

    static void check(Plan plan, Path folder, Map<String, String> files) {
        Options dryRun = new Options(Mode.DRY_RUN, false, false, Optional.empty(), "uid:0", List.of());
        try {
            for (DeclaredToken token : ApplyFile.read(
                    folder.resolve(Documents.APPLY).toAbsolutePath(),
                    content(plan, folder, files, "file:" + Documents.APPLY),
                    plan.url().toString(),
                    reference -> content(plan, folder, files, reference))) {
                org.ferrohsm.core.apply.Plan.forNewToken(token, dryRun);
            }
        } catch (HsmException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "nothing was written, because `ferrohsm apply` would refuse these answers: " + WrongLine.why(e));
        }
    }

    private static byte[] content(Plan plan, Path folder, Map<String, String> files, String reference) {
        String name = reference.substring(reference.indexOf(':') + 1);
        String text = files.get(name);
        if (text != null) {
            return text.getBytes(UTF_8);
        }
        return plan.chat().filter(chat -> chat.url().equals(reference)).isPresent()
                ? SOME_ADDRESS.getBytes(UTF_8)
                : TextFile.bytes(folder.resolve(name));
    }
}
