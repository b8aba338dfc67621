// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.util.List;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verbs. */
@Command(
        name = "import",
        description = "copies keys and certificates from another product",
        synopsisSubcommandLabel = "SOURCE")
public final class ImportCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new ImportSoftHsm(run),
                new ImportNss(run),
                new ImportFiles.Pkcs12(run),
                new ImportFiles.Pem(run),
                new ImportPkcs11(run));
    }
}
