// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "seal",
        description = "manages what opens the store: key files, a KMS, a TPM, passphrases or shares",
        synopsisSubcommandLabel = "VERB")
public final class SealCommand {}
