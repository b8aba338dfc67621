// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.admin.AuditEvents.Gap;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;

/**
 * The history of a key that the token no longer has, as the store's audit log tells it.
 *
 * @param changes the records that created, changed and destroyed the key, oldest first
 * @param blindUntil the time before which the log has no records, because of a restore or of pruning; 0 if the log is
 *     complete
 */
record KeyHistory(List<AuditRecord> changes, long blindUntil) {
    private static final int PAGE = 256;

    private static final List<String> ACTIONS = Stream.of(
                    AuditAction.OBJECT_CREATE,
                    AuditAction.OBJECT_COPY,
                    AuditAction.OBJECT_CHANGE,
                    AuditAction.OBJECT_DESTROY,
                    AuditAction.KEY_GENERATE,
                    AuditAction.KEY_DERIVE,
                    AuditAction.KEY_UNWRAP,
                    AuditAction.KEY_ENCAPSULATE,
                    AuditAction.KEY_DECAPSULATE,
                    AuditAction.KEY_STATE,
                    AuditAction.KEY_SHARE)
            .map(AuditAction::name)
            .toList();

    static KeyHistory read(EventLog log, UUID token, UUID key) {
        EventFilter filter =
                EventFilter.ALL.withToken(token).withKey(key.toString()).withActions(ACTIONS);
        SortedMap<Long, AuditRecord> changes = new TreeMap<>();
        long blindUntil = 0;
        for (Optional<Long> cursor = Optional.of(0L); cursor.isPresent(); ) {
            EventPage page = log.search(filter, cursor.get(), PAGE, false);
            page.events().stream()
                    .filter(event -> !event.action().equals(Event.UNREADABLE))
                    .flatMap(event -> event.records().stream())
                    .map(record -> AuditRecord.parse(record.encoded()))
                    .filter(record -> isChange(record.event(), key))
                    .forEach(record -> changes.put(record.seq(), record));
            blindUntil = page.gap().map(Gap::until).orElse(blindUntil);
            cursor = page.next();
        }
        return new KeyHistory(List.copyOf(changes.values()), blindUntil);
    }

    /**
     * Returns whether an event is a successful change of this key. Only a change of the token's objects has a state
     * root. The test matters because anybody can cause a refusal that names any id.
     */
    private static boolean isChange(AuditEvent event, UUID key) {
        return key.equals(event.object())
                && event.stateRoot() != null
                && event.result().equals(AuditEvent.OK);
    }

    /**
     * Returns whether the log shows that the store has had the key, or the key is older than the log and so may have
     * been there.
     */
    boolean admits(UUID key) {
        return !changes.isEmpty() || Identities.created(key).orElse(0L) < blindUntil;
    }

    /** Returns the last version of the key's row that the log mentions, or 0 if it mentions none. */
    long version() {
        return changes.stream()
                .mapToLong(record -> Objects.requireNonNullElse(record.event().objectVersion(), 0L))
                .max()
                .orElse(0);
    }

    Optional<AuditRecord> last(AuditAction action) {
        return changes.stream().filter(record -> record.event().is(action)).reduce((older, newer) -> newer);
    }

    /** Returns the attributes of an older row of the key, updated with the later changes that the log records. */
    AttributeSet updated(AttributeSet row, long version) {
        AttributeSet key = row;
        for (AuditRecord record : changes) {
            AuditEvent event = record.event();
            Optional<String> tags = event.text("policy-tags");
            if (tags.isPresent()) {
                key = Restrictions.withTags(
                        key.without(PolicyTags.ATTRIBUTE),
                        tags.get().isEmpty() ? Set.of() : Set.of(tags.get().split(",", -1)));
            }
            if (event.is(AuditAction.KEY_STATE) && KmipKey.is(key)) {
                key = moved(key, record);
            }
            // The record of a PKCS#11 call does not say which attributes changed. Assume that the key was made
            // sensitive and unextractable.
            if (event.is(AuditAction.OBJECT_CHANGE)
                    && event.text("change").isEmpty()
                    && Objects.requireNonNullElse(event.objectVersion(), 0L) > version) {
                key = key.toBuilder()
                        .put(Cka.CKA_EXTRACTABLE, false)
                        .put(Cka.CKA_SENSITIVE, true)
                        .build();
            }
        }
        return key;
    }

    /**
     * Applies the change of state in an audit record to a KMIP client's key. Other keys do not need this: their state
     * is also kept in the binding of their value ({@code KeyBindings}), which outlasts the key.
     */
    private static AttributeSet moved(AttributeSet key, AuditRecord record) {
        String to = record.event().text("to").orElse("");
        return Stream.of(KeyState.values())
                .filter(state -> !state.isHidden() && state.toString().equals(to))
                .findFirst()
                .map(state -> new KeyStatus(state, record.wallMillis())
                        .appliedTo(
                                state == KeyState.SUSPENDED
                                        ? key.toBuilder()
                                                .put(
                                                        KmipKey.RESUMES_AS,
                                                        AttributeValue.of(record.event()
                                                                .text("from")
                                                                .orElse("active")))
                                                .build()
                                        : key))
                .orElse(key);
    }
}
