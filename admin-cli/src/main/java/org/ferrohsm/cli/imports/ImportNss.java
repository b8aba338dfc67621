// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.nio.file.Path;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.nss.NssDatabase;
import org.ferrohsm.cli.output.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code import nss}. */
@Command(name = "nss", description = "copies the keys and certificates of an NSS database, which is not changed")
public final class ImportNss extends ImportVerb {
    @Parameters(paramLabel = "FOLDER", description = "the folder with key4.db and cert9.db, as for certutil -d")
    String folder = "";

    @Option(
            names = "--passphrase",
            paramLabel = "SOURCE",
            description = "the database's password: env:NAME or file:PATH (default: prompt if it has one)")
    @Nullable
    String passphrase;

    ImportNss(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        return intoExisting(NssDatabase.read(
                Path.of(folder.replaceFirst("^sql:", "")),
                () -> invocation.pins().current(passphrase, "password of the NSS database", "--passphrase")));
    }
}
