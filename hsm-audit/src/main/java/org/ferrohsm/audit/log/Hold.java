// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.Impact;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * What has to wait while a store has another history that nobody has settled (ADR 109). Every change and every use of a key is
 * recorded, so the log applies it for all interfaces.
 */
public final class Hold {
    public static final Hold NONE = new Hold("", false, List.of());

    public static final String WAY_OUT = "Run `ferrohsm store resume`: docs/runbooks/history.md";

    private static final Set<String> OF_TOKEN = Stream.of(
                    AuditAction.POLICY_CHANGE, AuditAction.TOKEN_INIT, AuditAction.TOKEN_DESTROY, AuditAction.KEY_SHARE)
            .map(AuditAction::name)
            .collect(Collectors.toUnmodifiableSet());

    /** What the other history has taken from one token. */
    private static final class Taken {
        final Set<UUID> keys = new HashSet<>();
        final Set<String> logins = new HashSet<>();
        boolean everything;
        boolean counts;
        boolean issuers;
    }

    private final String reason;
    private final boolean stopsAll;
    private final Map<UUID, Taken> tokens = new HashMap<>();

    private Hold(String reason, boolean stopsAll, List<AuditEvent> changes) {
        this.reason = reason;
        this.stopsAll = stopsAll;
        for (AuditEvent change : changes) {
            if (change.token() != null) {
                note(tokens.computeIfAbsent(change.token(), first -> new Taken()), change);
            }
        }
    }

    /** No key works, because nothing tells what the other history has done. */
    public static Hold ofAll(String reason) {
        return new Hold(reason, true, List.of());
    }

    /** Changes and approved uses wait. Other uses go on, unless one of {@code changes} concerns them. */
    public static Hold of(String reason, List<AuditEvent> changes) {
        return new Hold(reason, false, changes);
    }

    private static void note(Taken taken, AuditEvent event) {
        String change = event.text("change").orElse("");
        String action = Impact.actionOf(event);
        if (OF_TOKEN.contains(action)) {
            taken.everything = true;
        } else if (is(action, AuditAction.KEY_STATE, AuditAction.OBJECT_CHANGE, AuditAction.OBJECT_DESTROY)) {
            Optional.ofNullable(event.object()).ifPresent(taken.keys::add);
        } else if (is(action, AuditAction.PIN_INIT, AuditAction.PIN_SET, AuditAction.PIN_REMOVE)) {
            if (!event.text("role").equals(Optional.of("SO"))) {
                taken.logins.add(event.text("user").orElse(""));
            }
        } else if (is(action, AuditAction.CLIENT_CHANGE)) {
            if (!change.startsWith("add ") && !change.startsWith("create ")) {
                // Released records have the client's name only in their sentence.
                Stream.of(change.split("[\\s,;:()\"]+", -1))
                        .map(RequesterId::clientLogin)
                        .forEach(taken.logins::add);
            }
        } else {
            taken.issuers |= is(action, AuditAction.ISSUER_CHANGE);
            taken.counts |= isCounted(event) || Impact.of(event) == Impact.APPROVED_USE;
        }
    }

    private static boolean is(String action, AuditAction... actions) {
        return Stream.of(actions).anyMatch(each -> each.name().equals(action));
    }

    private static boolean isCounted(AuditEvent event) {
        return Impact.of(event) == Impact.COUNT && event.object() != null && event.stateRoot() != null;
    }

    public boolean isNone() {
        return reason.isEmpty();
    }

    /** What has happened, and what waits. */
    public String summary() {
        return reason
                + (stopsAll
                        ? ". Destroyed keys and spent approvals may be back, so no key works"
                        : ". Changes and approved uses wait, and so do the keys and callers that it has restricted");
    }

    public boolean stopsAll() {
        return stopsAll;
    }

    /** Fails if no key works. */
    void requireRunning() {
        if (stopsAll) {
            throw refusal();
        }
    }

    public HsmException refusal() {
        return Fault.DEVICE_ERROR.because(summary() + ". " + WAY_OUT);
    }

    /** Whether the other history may have changed a token. */
    public boolean concerns(UUID token) {
        return stopsAll || tokens.containsKey(token);
    }

    /** Fails if the other history has changed a client, or has ended one of its credentials. Not all of its calls leave a record. */
    public void requireClient(UUID token, String client) {
        Taken taken = tokens.get(token);
        if (taken != null && taken.logins.contains(RequesterId.clientLogin(client))) {
            throw refusal();
        }
    }

    /** Fails if the other history has changed a JWT issuer of this token, whose keys are no objects. */
    public void requireIssuers(UUID token) {
        Taken taken = tokens.get(token);
        if (taken != null && taken.issuers) {
            throw refusal();
        }
    }

    /** The objects that must not be used. The log cannot tell their copies, so the token has to refuse those. */
    public Set<UUID> stoppedKeys(UUID token) {
        Taken taken = tokens.get(token);
        return taken == null ? Set.of() : Collections.unmodifiableSet(taken.keys);
    }

    /** Fails unless these records of one call may be written. */
    void admit(List<AuditEvent> events) {
        if (!isNone()
                && events.stream().noneMatch(event -> event.is(AuditAction.RESUME))
                && !events.stream().allMatch(this::admits)) {
            throw refusal();
        }
    }

    private boolean admits(AuditEvent event) {
        return switch (Impact.of(event)) {
            // Pruning would remove the records by which the histories are compared.
            case NONE -> !event.is(AuditAction.LOG_SEGMENT) && !event.is(AuditAction.LOG_PRUNE);
            case USE, COUNT -> event.is(AuditAction.ENTRY_STATE) || admitsUse(event);
            case VOTE ->
                !event.is(AuditAction.APPROVAL_REQUEST)
                        || event.text("operation").equals(Optional.of("people"));
            case APPROVED_USE -> false;
            case STOP -> true;
            case CHANGE ->
                event.is(AuditAction.PEOPLE_CHANGE)
                        && event.text("change").orElse("").startsWith("remove ");
        };
    }

    private boolean admitsUse(AuditEvent event) {
        Taken taken = tokens.get(event.token());
        Actor caller = event.caller();
        return !stopsAll
                && (taken == null
                        || !(taken.everything
                                || taken.keys.contains(event.object())
                                || (caller != null && taken.logins.contains(caller.login()))
                                || (taken.counts && isCounted(event))
                                || (taken.issuers && event.is(AuditAction.JWT_CHECK))));
    }
}
