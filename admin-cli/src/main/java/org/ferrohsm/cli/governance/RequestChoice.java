// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.governance.approval.RequestRecord;
import picocli.CommandLine.Parameters;

/** The argument that says which request. */
final class RequestChoice {
    @Parameters(paramLabel = "REQUEST", description = "the request's id; for an open request, a prefix is enough")
    String id = "";

    /** The requests of the token that is meant. Advice has a request's whole id and no token, so that id can select one. */
    Requests among(Invocation invocation, Hsm hsm, TokenOption choice) {
        if (!choice.isGiven() && hsm.tokens().size() > 1) {
            List<Token> holders = hsm.tokens().stream()
                    .filter(token ->
                            wholeId().flatMap(hsm.requests(token)::find).isPresent())
                    .toList();
            if (holders.size() == 1) {
                invocation.remark("The request is in the token "
                        + PlainText.quoted(holders.get(0).info().label()) + ".");
                return hsm.requests(holders.get(0));
            }
        }
        return hsm.requests(choice.in(hsm));
    }

    RequestRecord in(Requests requests) {
        List<RequestRecord> open = requests.open().stream()
                .filter(record -> record.request().id().toString().startsWith(id))
                .toList();
        if (open.size() > 1) {
            throw new CliException(
                    ExitCode.AMBIGUOUS, "more than one request id begins with " + id + ": type more of it");
        }
        if (open.size() == 1) {
            return open.get(0);
        }
        return wholeId().flatMap(requests::find).orElseThrow(this::unknown);
    }

    private Optional<UUID> wholeId() {
        try {
            return Optional.of(UUID.fromString(id));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private CliException unknown() {
        return new CliException(
                ExitCode.NOT_FOUND,
                "there is no request " + id + "; `ferrohsm approval list` shows those that are open");
    }
}
