// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import org.ferrohsm.cli.command.Invocation;
import picocli.CommandLine.Mixin;

/** A task that can make API tokens, and so has the options for them. */
abstract class ApiTokenVerb extends TaskVerb {
    @Mixin
    ApiTokenFiles files = new ApiTokenFiles();

    ApiTokenVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    final ApiTokenFiles apiTokens() {
        return files;
    }
}
