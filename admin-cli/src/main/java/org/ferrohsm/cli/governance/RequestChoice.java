// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.RequestLink;
import org.ferrohsm.core.governance.approval.RequestRecord;
import picocli.CommandLine.Parameters;

/** The argument that says which request, or which ones. */
final class RequestChoice {
    @Parameters(paramLabel = "REQUEST", description = "the request's id; for an open request, a prefix is enough")
    String id = "";

    /** The requests of the token that is meant. Advice has a request's whole id and no token, so that id can select one. */
    Requests among(Invocation invocation, Hsm hsm, TokenOption choice) {
        if (!choice.isGiven() && hsm.tokens().size() > 1) {
            List<Token> holders = hsm.tokens().stream()
                    .filter(token -> wholeId(split(id).get(0))
                            .flatMap(hsm.requests(token)::find)
                            .isPresent())
                    .toList();
            if (holders.size() == 1) {
                invocation.remark("The request is in the token "
                        + PlainText.quoted(holders.get(0).info().label()) + ".");
                return hsm.requests(holders.get(0));
            }
        }
        return hsm.requests(choice.in(hsm));
    }

    /** The ids in a list of them, or at the end of a link. */
    static List<String> split(String list) {
        if (list.isEmpty()) {
            throw new CliException(ExitCode.USAGE, "the request's id is empty: take it from `ferrohsm approval list`");
        }
        List<String> ids = List.of(list.split(",", -1));
        if (ids.size() > RequestLink.MOST) {
            throw new CliException(
                    ExitCode.USAGE,
                    "these are " + ids.size() + " requests, but one command takes at most " + RequestLink.MOST
                            + ": divide them between several");
        }
        if (ids.size() > 1 && ids.contains("")) {
            throw new CliException(
                    ExitCode.USAGE, "an id is missing beside a comma: write the requests as ID,ID without spaces");
        }
        return ids;
    }

    /** Each request of a list, once. */
    List<ShownRequest> allIn(Requests requests) {
        Set<UUID> found = new HashSet<>();
        return split(id).stream()
                .map(each -> find(requests, each))
                .filter(record -> found.add(record.request().id()))
                .map(record -> ShownRequest.in(requests, record))
                .toList();
    }

    RequestRecord in(Requests requests) {
        if (split(id).size() > 1) {
            throw new CliException(ExitCode.USAGE, "this command takes one request: run it for each id");
        }
        return find(requests, id);
    }

    private static RequestRecord find(Requests requests, String id) {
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
        return wholeId(id).flatMap(requests::find).orElseThrow(() -> unknown(id));
    }

    private static Optional<UUID> wholeId(String id) {
        try {
            return Optional.of(UUID.fromString(id));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    static CliException unknown(String id) {
        return new CliException(
                ExitCode.NOT_FOUND,
                "there is no request " + id + "; `ferrohsm approval list` shows those that are open");
    }
}
