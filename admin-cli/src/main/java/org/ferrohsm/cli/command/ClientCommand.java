// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "client",
        description = "decides who can use the HTTP service, and creates their credentials",
        synopsisSubcommandLabel = "VERB")
public final class ClientCommand {}
