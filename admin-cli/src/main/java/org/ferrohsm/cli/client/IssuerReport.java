// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OpenLog;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code issuer report}. */
@Command(
        name = "report",
        description = {
            "counts the JWTs that the service has checked, by issuer, key and client",
            "Reads the audit log, whose counts can be a minute behind."
        })
public final class IssuerReport extends Verb {
    private record Group(String issuer, String kid, String client, String verdict) {}

    private record Seen(long tokens, long last) {
        Seen plus(Seen other) {
            return new Seen(tokens + other.tokens, Math.max(last, other.last));
        }
    }

    @Option(names = "--from", paramLabel = "SEQ", description = "start at record number SEQ")
    long from;

    IssuerReport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Map<Group, Seen> groups = new TreeMap<>(Comparator.comparing(Group::issuer)
                .thenComparing(Group::kid)
                .thenComparing(Group::client)
                .thenComparing(Group::verdict));
        try (OpenLog audit = OpenLog.of(invocation)) {
            audit.service().from(Math.max(0, from)).forEachRemaining(entry -> {
                AuditRecord record = entry.record();
                if (record == null) {
                    invocation.remark("Record " + entry.seq() + " cannot be read and was left out.");
                } else if (record.event().is(AuditAction.JWT_CHECK)) {
                    groups.merge(
                            group(record.event()),
                            new Seen(record.event().number("repeats").orElse(1), record.wallMillis()),
                            Seen::plus);
                }
            });
        }
        Table table = new Table("issuer", "kid", "client", "verdict", "tokens", "last");
        groups.forEach((group, seen) ->
                table.add(group.issuer, group.kid, group.client, group.verdict, seen.tokens, Table.time(seen.last)));
        table.print(invocation);
        return ExitCode.OK;
    }

    private static Group group(AuditEvent event) {
        return new Group(
                event.text("issuer").orElse(""),
                event.text("kid").orElse(""),
                event.caller() == null ? "" : RequesterId.nameOf(event.caller().login()),
                event.text("verdict").orElse(""));
    }
}
