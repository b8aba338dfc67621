// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestWording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code approval list}. */
@Command(
        name = "list",
        aliases = "ls",
        description = "lists the requests that are waiting for a decision, or approved and not used yet")
public final class ApprovalList extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    ApprovalList(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            List<RequestRecord> open = hsm.requests(choice.in(hsm)).open();
            List<Map<String, Object>> rows = open.stream().map(RequestText::row).toList();
            List<String> columns =
                    new ArrayList<>(List.of("id", "state", "what", "requester", "quorum", "approvedBy", "until"));
            // Programs read the fields requester and until, whose stored values would mislead people about a review.
            if (open.stream().anyMatch(each -> each.request().isReview())) {
                Collections.replaceAll(columns, "requester", "askedBy");
                Collections.replaceAll(columns, "until", "expires");
                for (int at = 0; at < open.size(); at++) {
                    Request request = open.get(at).request();
                    Map<String, Object> row = rows.get(at);
                    row.put("askedBy", RequestWording.askedBy(request));
                    row.put("expires", request.isReview() ? "never" : String.valueOf(row.get("until")));
                }
            }
            if (rows.stream().anyMatch(row -> row.containsKey("from"))) {
                columns.add("from");
                rows.forEach(row -> row.putIfAbsent("from", ""));
            }
            invocation.output().table(columns, rows);
        }
        return ExitCode.OK;
    }
}
