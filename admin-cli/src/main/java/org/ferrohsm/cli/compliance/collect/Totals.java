// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.audit.search.LoneRecord;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Assessment;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;

/** Counts what is too frequent to list: logins, and each node's records in the period. */
final class Totals {
    private record Login(String token, String who, String role, String kind) {}

    /** How often something happened, and when it last did. */
    static final class Count {
        long times;
        Instant last = Instant.MIN;

        void add(long more, AuditRecord record) {
            times += more;
            last = Instant.ofEpochMilli(record.wallMillis());
        }
    }

    private final Scope scope;
    private final Assessment assessment;
    private final EventTables names;
    private final Map<Login, Count> logins = new LinkedHashMap<>();
    private final Map<String, Count> nodes = new TreeMap<>();

    Totals(Scope scope, EventTables names) {
        this.scope = scope;
        this.assessment = scope.assessment();
        this.names = names;
    }

    void add(AuditRecord record, LoneRecord lone) {
        AuditEvent event = record.event();
        if (!scope.covers(Instant.ofEpochMilli(record.wallMillis()))) {
            return;
        }
        nodes.computeIfAbsent(record.node(), node -> new Count()).add(1, record);
        if (!event.result().equals(AuditEvent.OK)) {
            return;
        }
        if (event.is(AuditAction.LOGIN) || event.is(AuditAction.SIGN_IN)) {
            logins.computeIfAbsent(login(event, lone), login -> new Count()).add(1, record);
        }
    }

    private Login login(AuditEvent event, LoneRecord lone) {
        String token = names.tokenName(event.token());
        String role = event.text("role").orElse("");
        Actor caller = event.caller();
        if (event.is(AuditAction.SIGN_IN)) {
            return new Login(token, lone.actor(), "", "approver");
        }
        if (caller != null && RequesterId.clientOf(caller.login()).isPresent()) {
            return new Login(token, lone.actor(), role, "client");
        }
        // Records without a caller name a process, and there is no end to those.
        return event.text("user")
                .map(user -> new Login(token, user, role, "own PIN"))
                .orElseGet(() -> new Login(token, caller == null ? "" : caller.account(), role, "shared PIN"));
    }

    Map<String, Count> nodes() {
        return nodes;
    }

    void finish() {
        logins.forEach((login, count) -> {
            Row row = scope.add(
                    Sheet.LOGINS, login.token(), login.who(), login.role(), login.kind(), count.times, count.last);
            if (login.kind().equals("shared PIN")) {
                assessment.fail(
                        Check.NAMED_LOGINS,
                        row,
                        "The shared " + (login.role().equals("SO") ? "SO" : "user") + " PIN of "
                                + Words.quoted(login.token())
                                + " was used for " + Words.count(count.times, "login")
                                + (login.who().isEmpty() ? "" : " by " + login.who())
                                + ", last on " + Words.day(count.last) + ".");
            }
        });
        long all = logins.values().stream().mapToLong(count -> count.times).sum();
        assessment.conclude(Check.NAMED_LOGINS, all, "login", "");
    }
}
