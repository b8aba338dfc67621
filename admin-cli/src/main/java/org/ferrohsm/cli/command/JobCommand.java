// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "job",
        description = "rotates, archives and purges all keys that are due, or verifies all objects",
        synopsisSubcommandLabel = "VERB")
public final class JobCommand {}
