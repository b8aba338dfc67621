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
        name = "store",
        description = "shows the store, moves it between SQLite and PostgreSQL, and upgrades it",
        synopsisSubcommandLabel = "VERB")
public final class StoreCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new StoreStatus(run),
                new StoreResume(run),
                new StoreCopy(run),
                new StoreSalvage(run),
                new StoreMigrate(run),
                new StoreFlush(run));
    }
}
