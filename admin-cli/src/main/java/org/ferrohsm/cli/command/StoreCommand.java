// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "store",
        description = "shows the store, moves it between SQLite and PostgreSQL, and upgrades it",
        synopsisSubcommandLabel = "VERB")
public final class StoreCommand {}
