// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.nio.file.Path;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.softhsm.SoftHsmToken;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code import softhsm}. */
@Command(
        name = "softhsm",
        description = {
            "copies all objects of a SoftHSM2 token, including keys that are not extractable",
            "They go into the token with the same label, which is created if necessary. SoftHSM2's files are not changed."
        })
public final class ImportSoftHsm extends ImportToken {
    @Parameters(paramLabel = "FOLDER", description = "the token's folder, or directories.tokendir if it has one token")
    Path folder = Path.of("");

    @Option(names = "--softhsm-pin", paramLabel = "SOURCE", description = "SoftHSM2's user PIN, if it is different")
    @Nullable
    String sourcePin;

    ImportSoftHsm(Invocation invocation) {
        super(invocation);
    }

    @Override
    String sourcePinOption() {
        return "--softhsm-pin";
    }

    @Override
    protected ExitCode run() {
        SoftHsmToken source = SoftHsmToken.in(folder);
        try (SecretBytes userPin = userPin();
                SecretBytes oldPin = sourcePin == null
                        ? userPin.copy()
                        : invocation.pins().current(sourcePin, "SoftHSM2's user PIN", "--softhsm-pin")) {
            return into(source.label(), source.objects(oldPin), userPin);
        }
    }
}
