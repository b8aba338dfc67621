// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.nio.file.Path;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pkcs11.ForeignToken;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code import pkcs11}. */
@Command(
        name = "pkcs11",
        description = {
            "copies the extractable keys and the other objects of another HSM",
            "They go into the token with the same label, which is created if necessary. The source is not changed."
        })
public final class ImportPkcs11 extends ImportToken {
    @Parameters(paramLabel = "LIBRARY", description = "the path of the other HSM's PKCS#11 library")
    Path library = Path.of("");

    @Option(
            names = "--source-token",
            paramLabel = "TOKEN",
            description = "the label or slot:N of the source, if the HSM has several tokens")
    @Nullable
    String sourceToken;

    // Unlike a file, an HSM counts wrong PINs, so the target's PIN is never tried on it.
    @Option(
            names = "--source-pin",
            paramLabel = "SOURCE",
            description = "the source's user PIN: env:NAME or file:PATH (default: prompt)")
    @Nullable
    String sourcePin;

    ImportPkcs11(Invocation invocation) {
        super(invocation);
    }

    @Override
    String sourcePinOption() {
        return "--source-pin";
    }

    @Override
    protected ExitCode run() {
        try (SecretBytes oldPin = invocation.pins().current(sourcePin, "source's user PIN", "--source-pin");
                SecretBytes userPin = userPin()) {
            ForeignToken source =
                    ForeignToken.read(library.toAbsolutePath(), sourceToken, oldPin, invocation.environment());
            return into(source.label(), source.objects(), userPin);
        }
    }
}
