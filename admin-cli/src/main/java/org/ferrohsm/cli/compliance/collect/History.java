// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.audit.search.LoneRecord;

/** What the log says about those who have access now, whatever the period. */
final class History {
    private static final Pattern NEW_CLIENT = Pattern.compile("add the client ([^; ]+)");

    /** Who can have access. */
    enum Kind {
        USER,
        SO,
        CLIENT,
        APPROVER,
        ISSUER
    }

    record Holder(UUID token, Kind kind, String name) {}

    private final Scope scope;
    private final Map<Holder, Instant> added = new HashMap<>();
    private final Map<Holder, Instant> used = new HashMap<>();
    private final Map<UUID, Instant> initialised = new HashMap<>();
    private final Map<UUID, Instant> governed = new HashMap<>();
    private final List<Ungoverned> ungoverned = new ArrayList<>();

    History(Scope scope) {
        this.scope = scope;
    }

    void add(AuditRecord record, LoneRecord lone) {
        Instant time = Instant.ofEpochMilli(record.wallMillis());
        AuditEvent event = record.event();
        UUID token = event.token();
        // A record from the future would count as recent for ever.
        if (token != null && event.result().equals(AuditEvent.OK) && !scope.isFuture(time)) {
            addAccess(token, event, time);
            addUse(token, event, lone, time);
        }
    }

    private void addAccess(UUID token, AuditEvent event, Instant time) {
        if (event.is(AuditAction.TOKEN_INIT) || event.is(AuditAction.TOKEN_DESTROY)) {
            Instant created = initialised.remove(token);
            Instant end = Objects.requireNonNullElse(governed.remove(token), time);
            if (created != null && end.isAfter(scope.since())) {
                ungoverned.add(new Ungoverned(token, created, end));
            }
            if (event.is(AuditAction.TOKEN_INIT)) {
                initialised.put(token, time);
            }
        } else if (event.is(AuditAction.POLICY_CHANGE)) {
            governed.putIfAbsent(token, time);
        } else if (event.is(AuditAction.PIN_INIT)) {
            person(token, event).ifPresent(person -> added.put(person, time));
        } else if (event.is(AuditAction.CLIENT_CHANGE)) {
            Matcher client = NEW_CLIENT.matcher(event.text("change").orElse(""));
            if (client.lookingAt()) {
                Holder holder = new Holder(token, Kind.CLIENT, client.group(1));
                added.put(holder, time);
                used.remove(holder);
            }
        }
    }

    private void addUse(UUID token, AuditEvent event, LoneRecord lone, Instant time) {
        Actor caller = event.caller();
        String login = caller == null ? "" : caller.login();
        // A lease may be closed long after its last use.
        if (event.is(AuditAction.KEY_USE_CLOSE) || event.is(AuditAction.LOGOUT)) {
            return;
        }
        if (RequesterId.clientOf(login).isPresent()) {
            used.put(new Holder(token, Kind.CLIENT, lone.actor()), time);
        } else if (event.is(AuditAction.LOGIN)) {
            person(token, event).ifPresent(person -> used.put(person, time));
        } else if (!login.isEmpty() && lone.isUse()) {
            used.put(new Holder(token, Kind.USER, login), time);
        }
        if (event.is(AuditAction.SIGN_IN) || event.operation().startsWith("APPROVAL_")) {
            event.text("person").ifPresent(person -> used.put(new Holder(token, Kind.APPROVER, person), time));
        }
        event.text("label")
                .filter(label -> label.startsWith("issuer:") && lone.isUse())
                .ifPresent(
                        label -> used.put(new Holder(token, Kind.ISSUER, label.substring("issuer:".length())), time));
    }

    private static Optional<Holder> person(UUID token, AuditEvent event) {
        Kind kind = event.text("role").filter("SO"::equals).isPresent() ? Kind.SO : Kind.USER;
        return event.text("user").map(name -> new Holder(token, kind, name));
    }

    /** The time without a policy of a token that has since been destroyed or initialised again. */
    record Ungoverned(UUID token, Instant from, Instant to) {}

    List<Ungoverned> ungoverned() {
        return ungoverned;
    }

    Optional<Instant> added(Holder holder) {
        return Optional.ofNullable(added.get(holder));
    }

    Optional<Instant> lastUse(Holder holder) {
        return Optional.ofNullable(used.get(holder));
    }

    Optional<Instant> initialised(UUID token) {
        return Optional.ofNullable(initialised.get(token));
    }

    /** When the first policy that the log tells of came into force. */
    Optional<Instant> governed(UUID token) {
        return Optional.ofNullable(governed.get(token));
    }
}
