// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.policy.Ask;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.Binding;
import org.jspecify.annotations.Nullable;

/**
 * One operation that a policy has a say in.
 *
 * @param token the token
 * @param asker who asks
 * @param action as what it is recorded
 * @param operation what happens
 * @param key to which key, null where it is about the token
 * @param other the key that is wrapped by {@code key}, null if there is none
 * @param mechanism CKM_*, null where there is none
 * @param parameters digest of the mechanism's parameters, null where there are none
 * @param description what it is, where the other fields do not tell approvers
 * @param given what its answer gives beside what it is called
 * @param recovery whether the key's state allows it only with the approval of the policy's administration
 */
public record Deed(
        UUID token,
        Asker asker,
        AuditAction action,
        GovernedOperation operation,
        @Nullable HsmObject key,
        @Nullable HsmObject other,
        @Nullable Long mechanism,
        byte @Nullable [] parameters,
        @Nullable String description,
        Given given,
        boolean recovery) {
    /** A deed that gives nothing else. */
    public Deed(
            UUID token,
            Asker asker,
            AuditAction action,
            GovernedOperation operation,
            @Nullable HsmObject key,
            @Nullable HsmObject other,
            @Nullable Long mechanism,
            byte @Nullable [] parameters,
            @Nullable String description) {
        this(token, asker, action, operation, key, other, mechanism, parameters, description, Given.NOTHING, false);
    }

    private static final int LONGEST_LABEL = 64;
    private static final int LONGEST_IN_REQUEST = 1024;
    private static final int MOST_NAMES = 4;

    /** The same on no data. */
    public Deed withoutData() {
        return given.ofNothing().isEmpty()
                ? this
                : new Deed(
                        token,
                        asker,
                        action,
                        operation,
                        key,
                        other,
                        mechanism,
                        parameters,
                        description,
                        given.withoutData(),
                        recovery);
    }

    /** The same with a key that is out of use. Its parameters include the state, so that no earlier approval fits. */
    public Deed asRecovery(KeyState state) {
        byte[] bound = CallBytes.digest(Binding.of("ferrohsm recovery " + state)
                .with(parameters == null ? new byte[0] : parameters)
                .bytes());
        String use = Objects.requireNonNullElse(
                words(false), operation + " once with the key " + quoted(Objects.requireNonNull(key)));
        return new Deed(
                token,
                asker,
                action,
                operation,
                key,
                other,
                mechanism,
                bound,
                use + ", although the key is " + state,
                given,
                true);
    }

    /** What rules look at in a key. */
    public static KeyFacts facts(HsmObject key) {
        return new KeyFacts(PolicyTags.of(key.attributes()), key.objectClass(), VersionId.family(key.attributes()));
    }

    List<Ask> asks() {
        List<Ask> asks = new ArrayList<>();
        KeyFacts used = key == null ? new KeyFacts(Set.of(), -1, "") : facts(key);
        asks.add(Ask.called(operation, used));
        given.operations().forEach(each -> asks.add(new Ask(each, used, given.why())));
        HsmObject leaving = operation == GovernedOperation.EXPORT ? key : other;
        if (leaving != null) {
            KeyFacts facts = facts(leaving);
            asks.add(Ask.called(GovernedOperation.EXPORT, facts));
            Given.EVERYTHING.operations().forEach(each -> asks.add(new Ask(each, facts, Ask.Why.LEAVES)));
        }
        return asks;
    }

    /** What exactly is asked for, null {@code data} for a key that is to be opened for a time. */
    Subject subject(byte @Nullable [] data) {
        return new Subject(
                token,
                operation,
                key == null ? null : key.id(),
                key == null ? null : key.version(),
                mechanism,
                data == null ? null : parameters,
                data,
                asker.account());
    }

    /** What it is in words, null where the other fields of a request tell it. */
    @Nullable
    String words(boolean opensKey) {
        if (description != null || opensKey || key == null) {
            return description;
        }
        if (other != null) {
            return operation + " the key " + quoted(other) + " (" + other.id() + ") once with the key " + quoted(key);
        }
        Set<GovernedOperation> more = new TreeSet<>(given.operations());
        more.remove(GovernedOperation.UNWRAP);
        return given.why() != Ask.Why.GIVEN || more.isEmpty()
                ? null
                : operation + " once with the key " + quoted(key) + ", which gives "
                        + more.stream().map(GovernedOperation::toString).collect(Collectors.joining(", ")) + " too";
    }

    /** What becomes of a key's tags, in words. */
    public static String retagging(HsmObject before, HsmObject after) {
        Set<String> tags = PolicyTags.of(after.attributes());
        Set<String> old = PolicyTags.of(before.attributes());
        return tags.isEmpty()
                ? "take all policy tags from the key " + quoted(before) + ": " + some(old)
                : "give the key " + quoted(before) + " the policy tags " + some(tags)
                        + (old.isEmpty() ? "" : " in place of " + some(old));
    }

    /** As many names as leave room for the rest of a request on a terminal. */
    static String some(Collection<String> names) {
        return names.size() <= MOST_NAMES
                ? String.join(", ", names)
                : names.stream().limit(MOST_NAMES).collect(Collectors.joining(", ")) + " and "
                        + (names.size() - MOST_NAMES) + " more";
    }

    /** A label that ends where its quotes do. */
    public static String quoted(HsmObject key) {
        return '"' + cut(label(key).replace('"', '\''), LONGEST_LABEL) + '"';
    }

    /** Cut, since a request that is too long could not be read again and would block everybody's. */
    String label() {
        return key == null ? "" : cut(label(key), LONGEST_IN_REQUEST);
    }

    private static String cut(String text, int longest) {
        return text.codePointCount(0, text.length()) <= longest
                ? text
                : text.substring(0, text.offsetByCodePoints(0, longest)) + "\u2026";
    }

    String tags() {
        return key == null ? "" : cut(String.join(",", PolicyTags.of(key.attributes())), LONGEST_IN_REQUEST);
    }

    AuditEvent.Builder event(AuditAction what) {
        AuditEvent.Builder event = AuditEvent.of(what).actor(asker.actor()).token(token);
        if (asker.session() != null) {
            event.session(asker.session());
        }
        if (key != null) {
            event.object(key.id(), key.version());
        }
        if (mechanism != null) {
            event.mechanism(mechanism);
        }
        return event;
    }

    private static String label(HsmObject key) {
        byte[] label = key.attributes().bytes(Cka.CKA_LABEL);
        return new String(label, java.nio.charset.StandardCharsets.UTF_8);
    }
}
