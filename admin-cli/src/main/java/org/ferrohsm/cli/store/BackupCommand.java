// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.List;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verbs. */
@Command(
        name = "backup",
        description = "writes all tokens to an encrypted file, and restores them",
        synopsisSubcommandLabel = "VERB")
public final class BackupCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new BackupCreate(run),
                new BackupFetch(run),
                new BackupVerify(run),
                new BackupShow(run),
                new BackupRestore(run));
    }
}
