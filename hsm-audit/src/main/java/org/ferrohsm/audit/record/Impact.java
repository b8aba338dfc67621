// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.record;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a store loses if it loses a record, from the least to the most. An action that is not listed here is a change. */
public enum Impact {
    /** Only the record itself, as of a refusal, a login or the log's own work. */
    NONE,
    /** Only the record that a key was used. */
    USE,
    /** A count, or what a key's first use has fixed. */
    COUNT,
    /** A request, a vote or a sign-in. */
    VOTE,
    /** A spent approval. */
    APPROVED_USE,
    /** A suspension, or the end of a credential. */
    STOP,
    CHANGE;

    private static final Map<String, Impact> OF_ACTION = Stream.of(
                    row(
                            NONE,
                            "LOG_CREATE LOG_START LOG_SEGMENT LOG_PRUNE LOG_FORK TOKEN_STATE CLOCK_SET SELF_TEST TALLY"),
                    row(NONE, "CHECKPOINT CHECKPOINT_KEY ANCHOR_AWAY ANCHOR_BACK BACKUP BACKUP_PLACE EVIDENCE UNSEAL"),
                    row(NONE, "LOGIN LOGOUT KEY_USE_CLOSE MODULE_DECISION CLIENT_CALL CLIENT_TRACE COSIGNER_FAULT"),
                    row(
                            USE,
                            "KEY_USE_OPEN SIGN VERIFY ENCRYPT DECRYPT DIGEST_KEY KEY_WRAP KEY_READ KEY_FETCH KEY_RELEASE"),
                    row(USE, "COSIGN JWT_CHECK RESULT_READ"),
                    row(COUNT, "ENTRY_STATE"),
                    row(VOTE, "APPROVAL_REQUEST APPROVAL_APPROVE APPROVAL_DENY APPROVAL_REVOKE APPROVAL_EXPIRE"),
                    row(VOTE, "APPROVAL_SUPERSEDE APPROVAL_USE SIGN_IN SIGN_OUT"))
            .flatMap(row -> row)
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    /** These change the store only if their object is stored, and their record then has a state root. */
    private static final Set<String> OF_OBJECT = names(
                    "OBJECT_CREATE OBJECT_COPY OBJECT_DESTROY KEY_GENERATE KEY_DERIVE KEY_UNWRAP KEY_ENCAPSULATE KEY_DECAPSULATE")
            .collect(Collectors.toUnmodifiableSet());

    /** Released records of CLIENT_CHANGE say only in their sentence what has changed. */
    private static final Set<String> ENDS_OF_ACCESS = Set.of("revoke the credential ", "remove the client ");

    private static Stream<Map.Entry<String, Impact>> row(Impact impact, String actions) {
        return names(actions).map(name -> Map.entry(name, impact));
    }

    private static Stream<String> names(String actions) {
        return Stream.of(actions.split(" ", -1))
                .map(name -> AuditAction.valueOf(name).name());
    }

    public static Impact of(AuditEvent event) {
        if (!event.result().equals(AuditEvent.OK)) {
            return NONE;
        }
        Impact listed = isOfSessionObject(event) ? USE : OF_ACTION.getOrDefault(event.operation(), CHANGE);
        if (listed == CHANGE) {
            return isStop(event) ? STOP : event.text("bound-by").isPresent() ? COUNT : CHANGE;
        }
        if (listed.isChange() || event.is(AuditAction.TOKEN_STATE)) {
            return listed;
        }
        return event.approvalHash() != null ? APPROVED_USE : event.stateRoot() != null ? COUNT : listed;
    }

    /** The record of a session object's change names its token in place of the object. */
    private static boolean isOfSessionObject(AuditEvent event) {
        return event.stateRoot() == null
                && (OF_OBJECT.contains(event.operation())
                        || (event.is(AuditAction.OBJECT_CHANGE) && Objects.equals(event.object(), event.token())));
    }

    private static boolean isStop(AuditEvent event) {
        return event.is(AuditAction.KEY_STATE)
                ? event.text("to").equals(Optional.of("suspended")) && event.approvalHash() == null
                : event.is(AuditAction.CLIENT_CHANGE)
                        && ENDS_OF_ACCESS.stream().anyMatch(event.text("change").orElse("")::startsWith);
    }

    /** The name of a record's action. For a record of {@code store resume}, it is that of the change which was taken. */
    public static String actionOf(AuditEvent event) {
        return event.text("taken").filter(any -> event.is(AuditAction.RESUME)).orElse(event.operation());
    }

    /** Whether a record may have ended a client, a credential or an issuer. A merge in a history that was taken can hide any of that. */
    public static boolean mayEndAccess(AuditEvent event) {
        String action = actionOf(event);
        return event.text("taken").equals(Optional.of(AuditAction.RESUME.name()))
                || action.equals(AuditAction.ISSUER_CHANGE.name())
                || (action.equals(AuditAction.CLIENT_CHANGE.name())
                        && ENDS_OF_ACCESS.stream().anyMatch(event.text("change").orElse("")::contains));
    }

    /** Whether more than the record is lost. */
    public boolean isChange() {
        return compareTo(USE) > 0;
    }

    /** Whether it has changed keys or rights, and not only counts and requests. */
    public boolean isLasting() {
        return compareTo(STOP) >= 0;
    }
}
