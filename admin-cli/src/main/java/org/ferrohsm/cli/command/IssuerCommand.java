// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "issuer",
        description = "manages JWT issuers, whose keys rotate by themselves",
        synopsisSubcommandLabel = "VERB")
public final class IssuerCommand {}
