// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.List;
import java.util.UUID;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.governance.approval.Dossier;
import picocli.CommandLine.Parameters;

/** The argument that says which request. */
final class RequestChoice {
    @Parameters(paramLabel = "REQUEST", description = "the request's id; for an open request, a prefix is enough")
    String id = "";

    Dossier in(Requests requests) {
        List<Dossier> open = requests.open().stream()
                .filter(dossier -> dossier.request().id().toString().startsWith(id))
                .toList();
        if (open.size() > 1) {
            throw new CliException(
                    ExitCode.AMBIGUOUS, "more than one request id begins with " + id + ": type more of it");
        }
        if (open.size() == 1) {
            return open.get(0);
        }
        try {
            return requests.find(UUID.fromString(id)).orElseThrow(this::unknown);
        } catch (IllegalArgumentException e) {
            throw unknown();
        }
    }

    private CliException unknown() {
        return new CliException(
                ExitCode.NOT_FOUND,
                "there is no request " + id + "; `ferrohsm approval list` shows those that are open");
    }
}
