// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.AuditOperations;
import picocli.CommandLine.Command;

/** {@code audit anchor}. */
@Command(
        name = "anchor",
        description = "creates a checkpoint, sends it to the configured anchors, and shows the status of each")
public final class AuditAnchor extends Verb {
    private static final List<String> COLUMNS = List.of("name", "records", "pending", "dropped", "away");

    AuditAnchor(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        boolean complete = true;
        List<Map<String, Object>> rows = new ArrayList<>();
        try (Hsm hsm = invocation.openWithoutPrivateDaemon()) {
            List<AuditOperations.AnchorStatus> anchors = hsm.admin().audit().anchor();
            if (anchors.isEmpty()) {
                throw new CliException(
                        ExitCode.NOT_FOUND, "no anchor is configured: set audit.anchors (docs/operate/audit.md)");
            }
            for (AuditOperations.AnchorStatus status : anchors) {
                Map<String, Object> row = new LinkedHashMap<>();
                row.put("name", status.name());
                row.put("records", status.records());
                row.put("pending", status.pending());
                row.put("dropped", status.dropped());
                if (status.problem().isPresent()) {
                    complete = false;
                    row.put("away", Instant.ofEpochMilli(status.awaySince()).toString());
                    row.put("problem", status.problem().get());
                    invocation.remark(status.name() + ": " + status.problem().get());
                }
                rows.add(row);
            }
        }
        invocation.output().table(COLUMNS, rows);
        return complete ? ExitCode.OK : ExitCode.ANCHOR_AWAY;
    }
}
