// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "import",
        description = "copies keys and certificates from another product",
        synopsisSubcommandLabel = "SOURCE")
public final class ImportCommand {}
