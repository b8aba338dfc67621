// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.search.LoneRecord;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;
import org.ferrohsm.core.admin.AuditEvents;
import org.jspecify.annotations.Nullable;

/** Sorts the records of the period into tables. Only ordinary uses and logins are left to {@link UseEvidence} and {@link Totals}. */
final class EventTables {
    /** As many as the verifier remembers. */
    private static final int MAX_REQUESTS = 16_384;

    private static final Set<String> OF_RULES = Set.of(
            "TOKEN_INIT",
            "TOKEN_DESTROY",
            "TOKEN_CHANGE",
            "PIN_INIT",
            "PIN_SET",
            "PIN_REMOVE",
            "PIN_UNLOCK",
            "SO_PIN_RESET",
            "TIME_RESET",
            "POLICY_CHANGE",
            "PEOPLE_CHANGE",
            "CHANGE_APPLY",
            "INVITATION",
            "CLIENT_CHANGE",
            "ISSUER_CHANGE");
    private static final Set<String> OF_LOG = Set.of(
            "LOG_PRUNE",
            "LOG_FORK",
            "RESUME",
            "CLOCK_SET",
            "OBJECT_DAMAGED",
            "ANCHOR_AWAY",
            "ANCHOR_BACK",
            "CHECKPOINT",
            "EVIDENCE");

    /** A request, as far as its records have been seen. */
    private record Asked(String text, boolean isReview, Set<String> approvers) {}

    private final Scope scope;
    private final Map<UUID, String> tokens = new HashMap<>();
    private final Set<UUID> governed = new HashSet<>();
    private final Map<String, Asked> requests = new LinkedHashMap<>();

    EventTables(Scope scope, List<OpenToken> open) {
        this.scope = scope;
        open.forEach(token -> tokens.put(token.id(), token.name()));
    }

    /** A token that no longer exists has only its id. */
    String tokenName(@Nullable UUID token) {
        return token == null ? "" : tokens.getOrDefault(token, token.toString());
    }

    void add(AuditRecord record, LoneRecord lone) {
        AuditEvent event = record.event();
        boolean isRequest = lone.topic() == AuditEvents.Topic.REQUESTS;
        if (isRequest) {
            remember(event, lone);
        }
        if (event.is(AuditAction.SELF_TEST)) {
            selfTest(record, lone);
        } else if (scope.covers(Instant.ofEpochMilli(record.wallMillis()))) {
            if (isRequest) {
                request(record);
            } else {
                deed(record, lone);
            }
        }
        UUID token = event.token();
        if (token != null && event.result().equals(AuditEvent.OK)) {
            if (event.is(AuditAction.POLICY_CHANGE)) {
                governed.add(token);
            } else if (event.is(AuditAction.TOKEN_INIT)) {
                governed.remove(token);
            }
        }
    }

    /** It is recorded at the next start, which can be after the period, or this very command's. */
    private void selfTest(AuditRecord record, LoneRecord lone) {
        Instant failed = Instant.ofEpochMilli(record.wallMillis());
        try {
            failed = Instant.parse(record.event().text("failed-at").orElse(""));
        } catch (DateTimeParseException e) {
            // The note was torn, so the record's own time has to do.
        }
        if (scope.covers(failed)) {
            scope.assessment()
                    .fail(
                            Check.SELF_TESTS,
                            row(Sheet.LOG_EVENTS, record, lone.action(), lone.sentence()),
                            "On the node " + Words.quoted(record.node()) + ", " + lone.sentence() + ".");
        }
    }

    private void deed(AuditRecord record, LoneRecord lone) {
        AuditEvent event = record.event();
        boolean failed = !event.result().equals(AuditEvent.OK)
                || event.number("failures").orElse(0) > 0;
        if (OF_LOG.contains(event.operation())) {
            row(Sheet.LOG_EVENTS, record, lone.action(), aboutLog(event, lone));
        } else if (failed) {
            boolean isLogin = lone.topic() == AuditEvents.Topic.LOGINS && !event.is(AuditAction.CLIENT_CALL);
            row(isLogin ? Sheet.FAILED_LOGINS : Sheet.REFUSALS, record, lone.action(), lone.sentence());
        } else if (event.is(AuditAction.SEAL_CHANGE) || event.is(AuditAction.UNSEAL)) {
            row(Sheet.SEAL_EVENTS, record, lone.action(), lone.sentence());
        } else if (OF_RULES.contains(event.operation())) {
            judge(event, row(Sheet.RULE_CHANGES, record, lone.action(), lone.sentence()));
        } else if (lone.topic() == AuditEvents.Topic.CHANGES
                && !BackupEvidence.takes(event)
                && !event.is(AuditAction.MODULE_DECISION)) {
            row(Sheet.KEY_CHANGES, record, lone.action(), lone.sentence());
            if (event.text("class").isEmpty()
                    && event.text("to")
                            .filter(Set.of("suspended", "compromised")::contains)
                            .isPresent()) {
                row(Sheet.EMERGENCIES, record, lone.action(), lone.sentence());
            }
        }
    }

    /** These records can have paths, and error messages from other servers. */
    private static String aboutLog(AuditEvent event, LoneRecord lone) {
        if (event.is(AuditAction.LOG_PRUNE)) {
            return lone.actor() + " archived the records before number "
                    + event.number("before").orElse(0);
        }
        return event.text("anchor")
                .map(anchor -> "the anchor " + anchor
                        + (event.is(AuditAction.ANCHOR_BACK) ? " is back" : " cannot be reached"))
                .orElseGet(lone::sentence);
    }

    /** The first approvers cannot be approved by anybody. The steps of an applied change share the approval of the whole. */
    private void judge(AuditEvent event, Row row) {
        boolean needsApproval = event.is(AuditAction.POLICY_CHANGE)
                || (event.is(AuditAction.PEOPLE_CHANGE) && governed.contains(event.token()));
        if (needsApproval && event.approvalHash() == null && !event.detail().containsKey("part-of-change")) {
            scope.assessment()
                    .fail(
                            Check.APPROVED_CHANGES,
                            row,
                            "A " + event.operation() + " in " + Words.quoted(tokenName(event.token()))
                                    + " has no approval.");
        }
    }

    private void remember(AuditEvent event, LoneRecord lone) {
        if (event.is(AuditAction.APPROVAL_REQUEST)) {
            String operation = event.text("operation").orElse("");
            String text = "the request " + event.text("request").orElse("") + " by " + lone.actor() + " (" + operation
                    + event.text("label")
                            .map(label -> " " + Words.quoted(label))
                            .orElse("") + ")";
            requests.put(key(event), new Asked(text, operation.equals("review"), new TreeSet<>()));
            if (requests.size() > MAX_REQUESTS) {
                requests.remove(requests.keySet().iterator().next());
            }
        } else if (event.result().equals(AuditEvent.OK)) {
            asked(event).ifPresent(asked -> {
                if (event.is(AuditAction.APPROVAL_APPROVE)) {
                    asked.approvers().add(lone.actor());
                } else if (event.is(AuditAction.APPROVAL_REVOKE) || event.is(AuditAction.APPROVAL_DENY)) {
                    asked.approvers().remove(lone.actor());
                }
            });
        }
    }

    private void request(AuditRecord record) {
        AuditEvent event = record.event();
        if (!event.result().equals(AuditEvent.OK)) {
            return;
        }
        String request = asked(event)
                .map(Asked::text)
                .orElse("the request " + event.text("request").orElse(""));
        if (event.is(AuditAction.APPROVAL_USE)) {
            row(Sheet.APPROVALS, record, event.operation(), request + " was carried out");
            event.text("break-glass")
                    .ifPresent(quorum -> row(
                            Sheet.EMERGENCIES,
                            record,
                            event.operation(),
                            request + " was carried out as an emergency, without " + quorum));
        } else if (event.is(AuditAction.APPROVAL_DENY)) {
            row(
                    Sheet.APPROVALS,
                    record,
                    event.operation(),
                    request + " was denied by " + event.text("person").orElse(""));
        } else if (event.is(AuditAction.APPROVAL_EXPIRE)) {
            row(Sheet.APPROVALS, record, event.operation(), request + " expired");
        } else if (event.text("state").filter("approved"::equals).isPresent()
                && asked(event).filter(Asked::isReview).isPresent()) {
            row(Sheet.APPROVALS, record, event.operation(), request + " was approved");
        }
    }

    private Row row(Sheet sheet, AuditRecord record, String action, String text) {
        AuditEvent event = record.event();
        long times = event.number("failures").orElse(event.number("repeats").orElse(1));
        return scope.add(
                sheet,
                record.seq(),
                Instant.ofEpochMilli(record.wallMillis()),
                record.node(),
                tokenName(event.token()),
                action,
                text,
                times,
                approvers(event));
    }

    private String approvers(AuditEvent event) {
        if (event.is(AuditAction.SEAL_CHANGE) && event.token() == null) {
            return "(any approvals are in the tokens' own rows)";
        }
        if (event.approvalHash() == null) {
            return event.detail().containsKey("part-of-change") ? "(see the next CHANGE_APPLY)" : "";
        }
        return asked(event)
                .map(asked -> String.join(", ", asked.approvers()))
                .or(() -> event.text("approved-by"))
                .orElse("(in records that were not seen)");
    }

    private Optional<Asked> asked(AuditEvent event) {
        return Optional.ofNullable(requests.get(key(event)));
    }

    private static String key(AuditEvent event) {
        byte[] hash = event.approvalHash();
        return hash == null ? "" : HexFormat.of().formatHex(hash);
    }
}
