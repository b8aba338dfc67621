// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.TokenSummary;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.Outcome;
import org.ferrohsm.core.admin.AuditEvents.Topic;
import org.ferrohsm.core.admin.ServiceOperations.RecordDetail;
import org.ferrohsm.core.admin.ServiceOperations.RecordInfo;
import org.ferrohsm.core.admin.WebhookOperations.NoticeType;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/**
 * A row of the log, and what a search needs to know of it. All of this follows from the row alone, so that it can be indexed.
 *
 * @param event an event without fields if the row cannot be read
 */
record Entry(long seq, byte[] encoded, long time, @Nullable UUID boot, byte[] previous, AuditEvent event) {
    /** What a record contributes to an event. */
    enum Part {
        /** It is an event by itself. */
        WHOLE,
        LEASE_OPENING,
        LEASE_END,
        /** A request's opening, a vote, or its end without a use. */
        DECISION,
        /** A call that was turned away because its request was still open. */
        WAIT,
        /** An approval was spent. */
        SPENDING,
        /** What it was spent on. */
        APPROVED_DEED
    }

    private static final Set<String> USES = Set.of(
            "SIGN",
            "COSIGN",
            "VERIFY",
            "ENCRYPT",
            "DECRYPT",
            "DIGEST_KEY",
            "KEY_READ",
            "KEY_FETCH",
            "KEY_WRAP",
            "KEY_RELEASE",
            "RESULT_READ");
    /** These record either the use of a key, or the key that it made. */
    private static final Set<String> MAKING_USES =
            Set.of("KEY_DERIVE", "KEY_UNWRAP", "KEY_ENCAPSULATE", "KEY_DECAPSULATE");

    private static final Set<String> LOGINS =
            Set.of("LOGIN", "LOGOUT", "SIGN_IN", "SIGN_OUT", "JWT_CHECK", "CLIENT_CALL", "UNSEAL");
    private static final Set<String> SYSTEM = Set.of(
            "LOG_CREATE",
            "LOG_START",
            "LOG_SEGMENT",
            "LOG_PRUNE",
            "LOG_FORK",
            "TOKEN_STATE",
            "ENTRY_STATE",
            "CLOCK_SET",
            "SELF_TEST",
            "CHECKPOINT",
            "CHECKPOINT_KEY",
            "TALLY",
            "ANCHOR_AWAY",
            "ANCHOR_BACK",
            "BACKUP_PLACE",
            "OBJECT_DAMAGED",
            "COSIGNER_FAULT",
            "EVIDENCE",
            "CLIENT_TRACE");
    private static final Set<String> ANNOUNCED_CHANGES = Set.of(
            "POLICY_CHANGE",
            "PEOPLE_CHANGE",
            "CLIENT_CHANGE",
            "ISSUER_CHANGE",
            "CHANGE_APPLY",
            "RESTORE",
            "SO_PIN_RESET",
            "TIME_RESET");

    static Entry of(AuditRow row) {
        return AuditRecord.of(row)
                .map(record -> new Entry(
                        row.seq(), row.record(), record.wallMillis(), record.boot(), record.previous(), record.event()))
                .orElseGet(() -> new Entry(
                        row.seq(),
                        row.record(),
                        0,
                        null,
                        new byte[0],
                        new AuditEvent(
                                Event.UNREADABLE,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                Event.UNREADABLE,
                                null,
                                Map.of())));
    }

    boolean isUnreadable() {
        return boot == null;
    }

    boolean succeeded() {
        return event.result().equals(AuditEvent.OK);
    }

    /** A detail as text, empty if there is none. */
    String text(String name) {
        return Objects.toString(event.detail().get(name), "");
    }

    long number(String name) {
        return event.number(name).orElse(0);
    }

    Part part() {
        if (event.is(AuditAction.KEY_USE_OPEN)) {
            return Part.LEASE_OPENING;
        }
        if (event.is(AuditAction.KEY_USE_CLOSE)) {
            return Part.LEASE_END;
        }
        if (event.is(AuditAction.APPROVAL_USE)) {
            return Part.SPENDING;
        }
        if (event.detail().containsKey("request")) {
            if (event.operation().startsWith("APPROVAL_")) {
                return Part.DECISION;
            }
            if (event.result().equals(Fault.FUNCTION_REJECTED.name())) {
                return Part.WAIT;
            }
        }
        return event.approvalHash() == null ? Part.WHOLE : Part.APPROVED_DEED;
    }

    boolean isLease() {
        return part() == Part.LEASE_OPENING || part() == Part.LEASE_END;
    }

    /** The action of the event whose main record this is. */
    String action() {
        return switch (part()) {
            case LEASE_OPENING, LEASE_END -> text("operation");
            case DECISION, WAIT -> AuditAction.APPROVAL_REQUEST.name();
            default -> event.operation();
        };
    }

    /** The outcome of that event. */
    Outcome outcome() {
        return switch (part()) {
            case LEASE_END -> number("failures") > 0 ? Outcome.FAILED : Outcome.DONE;
            case WAIT -> Outcome.OPEN;
            case DECISION -> stateOfRequest();
            default -> succeeded() ? Outcome.DONE : Outcome.FAILED;
        };
    }

    private Outcome stateOfRequest() {
        if (event.is(AuditAction.APPROVAL_EXPIRE)) {
            return Outcome.EXPIRED;
        }
        if (event.is(AuditAction.APPROVAL_SUPERSEDE) || text("state").equals("revoked")) {
            return Outcome.CANCELLED;
        }
        return text("state").equals("denied") ? Outcome.DENIED : Outcome.OPEN;
    }

    boolean completesQuorum() {
        return event.is(AuditAction.APPROVAL_APPROVE) && text("state").equals("approved");
    }

    /** Whether its object is the result of a derivation or the like, and not the key that was used. */
    boolean storesResult() {
        return MAKING_USES.contains(event.operation())
                && event.stateRoot() != null
                && !event.detail().containsKey(TokenSummary.CHANGE);
    }

    List<Topic> topics() {
        return switch (part()) {
            case DECISION, WAIT, SPENDING -> List.of(Topic.REQUESTS);
            case APPROVED_DEED -> List.of(topicOfAction(), Topic.REQUESTS);
            default -> List.of(topicOfAction());
        };
    }

    /** An unknown action counts as a change, so that it cannot be overlooked. */
    private Topic topicOfAction() {
        String operation = event.operation();
        if (isLease() || USES.contains(operation) || (MAKING_USES.contains(operation) && !storesResult())) {
            return Topic.USES;
        }
        if (LOGINS.contains(operation)) {
            return Topic.LOGINS;
        }
        return SYSTEM.contains(operation) ? Topic.SYSTEM : Topic.CHANGES;
    }

    /** Its object and, for a new pair, the public key. The lease of session objects names their token instead. */
    List<String> objects() {
        UUID object = event.object();
        if (object == null || object.equals(event.token())) {
            return List.of();
        }
        return text("public-key").isEmpty()
                ? List.of(object.toString())
                : List.of(object.toString(), text("public-key"));
    }

    /** The object's label. The record of a new token has the token's. */
    String label() {
        return event.is(AuditAction.TOKEN_INIT) ? "" : text("label");
    }

    /** Whether it stores an object under a label. */
    boolean givesLabel() {
        return succeeded() && !label().isEmpty() && !objects().isEmpty() && topics().contains(Topic.CHANGES);
    }

    /** Who acted, in one word if there is one. */
    String actor() {
        Actor caller = event.caller();
        if (caller == null) {
            return event.text("person").orElse(Objects.toString(event.actor(), ""));
        }
        return caller.login().isEmpty() ? caller.account() : RequesterId.nameOf(caller.login());
    }

    /** Everybody whom it names as having asked, acted or voted. */
    Set<String> people() {
        Set<String> people = new HashSet<>();
        Actor caller = event.caller();
        people.add(actor());
        people.add(caller == null ? "" : caller.account());
        people.add(text("person"));
        people.add(text("user"));
        if (part() == Part.DECISION || part() == Part.SPENDING) {
            Stream.concat(RequesterId.parse(text("requester")).accounts().stream(), Stream.of(text("approved-by")))
                    .flatMap(names -> Arrays.stream(names.split("[ ,]", -1)))
                    .forEach(name -> people.add(RequesterId.nameOf(name)));
        }
        people.remove("");
        return people;
    }

    /** As what webhooks announce it, if they do. */
    Optional<NoticeType> notice() {
        if (!succeeded()) {
            return Optional.empty();
        }
        if (event.is(AuditAction.APPROVAL_REQUEST)) {
            return Optional.of(isReview() ? NoticeType.EMERGENCY : NoticeType.REQUEST_OPENED);
        }
        if (completesQuorum()) {
            return Optional.of(text("break-glass").isEmpty() ? NoticeType.REQUEST_APPROVED : NoticeType.EMERGENCY);
        }
        if (event.is(AuditAction.APPROVAL_DENY)) {
            return Optional.of(NoticeType.REQUEST_DENIED);
        }
        if (event.is(AuditAction.KEY_STATE)
                && text("class").isEmpty()
                && (text("to").equals("suspended") || text("to").equals("compromised"))) {
            return Optional.of(NoticeType.EMERGENCY);
        }
        // The steps of an applied change are told as a whole.
        return ANNOUNCED_CHANGES.contains(event.operation())
                        && text("part-of-change").isEmpty()
                ? Optional.of(NoticeType.CHANGE_MADE)
                : Optional.empty();
    }

    boolean isReview() {
        return event.is(AuditAction.APPROVAL_REQUEST) && text("operation").equals("review");
    }

    /** For display. */
    RecordInfo info() {
        List<RecordDetail> details = new ArrayList<>();
        event.detail().forEach((name, value) -> details.add(new RecordDetail(name, value.toString())));
        Optional.ofNullable(event.object()).ifPresent(id -> details.add(new RecordDetail("object", id.toString())));
        event.mechanismName().ifPresent(name -> details.add(new RecordDetail("mechanism", name)));
        return new RecordInfo(
                seq, time, event.operation(), event.result(), Objects.toString(event.actor(), ""), details);
    }
}
