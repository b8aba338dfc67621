// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.KeyDetails;
import org.ferrohsm.core.admin.DataChecksum;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.admin.KeyFingerprint;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.policy.Ask;
import org.ferrohsm.core.governance.policy.FetchRules;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.Binding;
import org.jspecify.annotations.Nullable;

/**
 * One operation that a policy decides on.
 *
 * @param token the token's id
 * @param requester who asks
 * @param action the type of the operation's audit record
 * @param operation the operation, as the policy names it
 * @param key the key that it uses or changes; null if it is an operation on the token itself
 * @param other the key that {@code key} wraps; null if there is none
 * @param mechanism the CKM_* value; null if there is none
 * @param parameters the digest of the mechanism's parameters; null if there are none
 * @param description the operation in words for approvers; null if the other fields say it all
 * @param given the other operations that this one effectively performs
 * @param recovery whether the key is in a state in which its use needs the approval of the administration quorum
 * @param more further keys that the operation applies to, whose rules must be satisfied too
 * @param remarks text that approvers read after the description. An approval is not bound to it
 * @param batch the signatures that are approved together; null for any other operation
 */
public record GovernedAction(
        UUID token,
        Requester requester,
        AuditAction action,
        GovernedOperation operation,
        @Nullable HsmObject key,
        @Nullable HsmObject other,
        @Nullable Long mechanism,
        byte @Nullable [] parameters,
        @Nullable String description,
        ImpliedOperations given,
        boolean recovery,
        List<HsmObject> more,
        List<String> remarks,
        @Nullable Batch batch) {
    private static final int LONGEST_DESCRIPTION = 24_000;

    /** Creates an operation on the token itself, such as a change of its policy. */
    public static GovernedAction onToken(
            UUID token,
            Requester requester,
            AuditAction action,
            GovernedOperation operation,
            @Nullable String description) {
        return onKey(token, requester, action, operation, null, description);
    }

    /** Creates an operation on a key that has no mechanism and needs no description. */
    public static GovernedAction onKey(
            UUID token, Requester requester, AuditAction action, GovernedOperation operation, HsmObject key) {
        return onKey(token, requester, action, operation, key, null);
    }

    /** Creates an operation without a mechanism, on a key or, if {@code key} is null, on the token. */
    public static GovernedAction onKey(
            UUID token,
            Requester requester,
            AuditAction action,
            GovernedOperation operation,
            @Nullable HsmObject key,
            @Nullable String description) {
        return new GovernedAction(
                token,
                requester,
                action,
                operation,
                key,
                null,
                null,
                null,
                description,
                ImpliedOperations.NOTHING,
                false,
                List.of(),
                List.of(),
                null);
    }

    /**
     * Returns a copy that uses the mechanism {@code type}. {@code digest} is the digest of its parameters, and
     * {@code implied} has the other operations that it effectively performs.
     */
    public GovernedAction using(@Nullable Long type, byte @Nullable [] digest, ImpliedOperations implied) {
        return new GovernedAction(
                token,
                requester,
                action,
                operation,
                key,
                other,
                type,
                digest,
                description,
                implied,
                recovery,
                more,
                remarks,
                batch);
    }

    /** Returns a copy with one more remark for approvers. */
    public GovernedAction noting(String remark) {
        return new GovernedAction(
                token,
                requester,
                action,
                operation,
                key,
                other,
                mechanism,
                parameters,
                description,
                given,
                recovery,
                more,
                Stream.concat(remarks.stream(), Stream.of(remark)).toList(),
                batch);
    }

    /** Returns a copy that applies to these keys too. */
    public GovernedAction alsoTo(List<HsmObject> keys) {
        return copy(parameters, description, given, recovery, keys, batch);
    }

    GovernedAction covering(Batch all) {
        return copy(all.parameters(), description, given, recovery, more, all);
    }

    /** Returns a copy for the same operation and key, with these fields replaced. */
    private GovernedAction copy(
            byte @Nullable [] parameters,
            @Nullable String description,
            ImpliedOperations given,
            boolean recovery,
            List<HsmObject> more,
            @Nullable Batch batch) {
        return new GovernedAction(
                token,
                requester,
                action,
                operation,
                key,
                other,
                mechanism,
                parameters,
                description,
                given,
                recovery,
                more,
                remarks,
                batch);
    }

    /** Returns how many uses of the key the operation counts as: one, or one for each signature of a batch. */
    int times() {
        return batch == null ? 1 : batch.details().size();
    }

    /** Returns a copy whose description also says what is done with the result. */
    GovernedAction toMake(String effects) {
        return describedAs(inWords() + ", and " + effects);
    }

    /** Returns a copy with another description. */
    GovernedAction describedAs(String text) {
        return copy(parameters, text, given, recovery, List.of(), null);
    }

    private String inWords() {
        return Objects.requireNonNullElseGet(words(false), this::once);
    }

    private String once() {
        return operation
                + (operation == GovernedOperation.DESTROY ? " " : " once with ")
                + KeyWording.version(Objects.requireNonNull(key));
    }

    /**
     * Returns the action for a call with empty input, which can imply further operations. For example, GCM encryption
     * of no data computes a MAC.
     */
    public GovernedAction withoutData() {
        return given.ofNothing().isEmpty()
                ? this
                : copy(parameters, description, given.withoutData(), recovery, List.of(), null);
    }

    /**
     * Returns a copy for a key that is out of use, which needs the administration quorum too. The digest of its
     * parameters includes the key's state, so that no earlier approval fits it.
     */
    public GovernedAction asRecovery(KeyState state) {
        byte[] bound = CallBytes.digest(Binding.of("ferrohsm recovery " + state)
                .with(parameters == null ? new byte[0] : parameters)
                .bytes());

        return copy(bound, inWords() + ", although the key is " + state, given, true, List.of(), null);
    }

    /** Returns the properties of a key that rules can match. */
    public static KeyFacts facts(HsmObject key) {
        return facts(key.attributes());
    }

    public static KeyFacts facts(AttributeSet key) {
        return new KeyFacts(PolicyTags.of(key), key.number(Cka.CKA_CLASS, -1), VersionId.family(key));
    }

    /**
     * Whether a rule can keep this operation's result for its caller: it must be a signature by a stored private key,
     * and imply no other operation. A session key is excluded, because its revision does not change when its stored
     * copy is suspended.
     */
    boolean canBeKept() {
        return operation == GovernedOperation.SIGN
                && given.operations().isEmpty()
                && key != null
                && key.onToken()
                && key.objectClass() == Cko.CKO_PRIVATE_KEY;
    }

    boolean isSplit() {
        return action == AuditAction.KEY_SHARE && operation == GovernedOperation.EXPORT;
    }

    /**
     * Whether this is a destruction that needs the administration quorum too, such as one that gives a protected name
     * to another key.
     */
    boolean isReplacement() {
        return action == AuditAction.OBJECT_CHANGE && operation == GovernedOperation.DESTROY;
    }

    List<Ask> asks() {
        List<Ask> asks = new ArrayList<>();
        KeyFacts used = key == null ? new KeyFacts(Set.of(), -1, "") : facts(key);
        asks.add(Ask.called(operation, used));
        more.forEach(each -> asks.add(Ask.called(operation, facts(each))));
        given.operations().forEach(each -> asks.add(new Ask(each, used, given.why())));
        if (operation == GovernedOperation.FETCH && key != null) {
            asks.addAll(FetchRules.implied(used, key.attributes()::flag));
        }
        HsmObject leaving = operation == GovernedOperation.EXPORT ? key : other;
        if (leaving != null) {
            KeyFacts facts = facts(leaving);
            asks.add(Ask.called(GovernedOperation.EXPORT, facts));
            Ask.Why why = isSplit() ? Ask.Why.SPLIT : Ask.Why.LEAVES;
            ImpliedOperations.EVERYTHING.operations().forEach(each -> asks.add(new Ask(each, facts, why)));
        }
        return asks;
    }

    /**
     * Returns the exact subject of a request for this operation. {@code data} is the digest of the input, or null for
     * an activation.
     */
    Subject subject(byte @Nullable [] data) {
        return new Subject(
                token,
                operation,
                key == null ? null : key.id(),
                key == null ? null : VersionId.revision(key),
                mechanism,
                data == null ? leaving() : parameters,
                data,
                requester.id());
    }

    /**
     * Returns the digest that identifies the key to be wrapped, or null if there is none. An activation is bound to it:
     * the activation allows any data, but must not allow the export of any key, such as one under another rule.
     */
    private byte @Nullable [] leaving() {
        return other == null ? null : CallBytes.digest(CallBytes.key(other));
    }

    /**
     * Builds the description of a request for this operation; null if it needs none. An activation does not describe
     * the call that opened it, because it also serves other data and the client's other jobs.
     *
     * @param uses the number of uses of an activation; null for any other request
     */
    @Nullable
    String forRequest(@Nullable Long uses) {
        String text = describe(uses != null);
        Optional<String> fingerprint = fingerprint();
        List<String> shown = remarks.stream()
                .filter(remark -> uses == null || !DataChecksum.isRemark(remark))
                .toList();
        if (text == null && shown.isEmpty() && fingerprint.isEmpty()) {
            return null;
        }
        String action = Objects.requireNonNullElseGet(text, () -> uses == null ? once() : activation(uses));
        String noted = Stream.concat(Stream.of(action), shown.stream())
                .map(DataChecksum::notEndingWithOne)
                .collect(Collectors.joining("; "));
        if (noted.getBytes(StandardCharsets.UTF_8).length > LONGEST_DESCRIPTION) {
            throw Fault.DATA_LEN_RANGE.because("this is too much to show to approvers in one request: do it in parts");
        }
        return fingerprint.map(hash -> KeyFingerprint.after(noted, hash)).orElse(noted);
    }

    /** Returns the fingerprint of the public key, if the operation is about exactly one private key. */
    private Optional<String> fingerprint() {
        return Optional.ofNullable(key)
                .filter(each -> each.holdsSecret() && other == null && more.isEmpty())
                .map(each -> each.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO))
                .filter(info -> info.length > 0)
                .map(KeyWording::fingerprint);
    }

    private String activation(long uses) {
        return operation + " any data, up to " + uses + " times, with "
                + KeyWording.version(Objects.requireNonNull(key));
    }

    private @Nullable String describe(boolean opensKey) {
        if (opensKey) {
            return key == null || other == null
                    ? null
                    : wrapping(key, other, "as often as the rule's activation allows");
        }
        return requester.origin().isEmpty() || key == null
                ? words(false)
                : new JobOrigin(requester.origin()).describe(inWords());
    }

    /**
     * Describes the operation, or returns null if the other fields of a request say it all. {@code opensKey} is true
     * for an activation.
     */
    @Nullable
    String words(boolean opensKey) {
        if (batch != null && !opensKey) {
            return batch.description();
        }
        if (description != null || opensKey || key == null) {
            return description;
        }
        if (other != null) {
            return wrapping(key, other, "once");
        }
        Set<GovernedOperation> gives = new TreeSet<>(given.operations());
        gives.remove(GovernedOperation.UNWRAP);
        String use = once();
        if (given.why() == Ask.Why.GIVEN && !gives.isEmpty()) {
            return use + ", which gives "
                    + gives.stream().map(GovernedOperation::toString).collect(Collectors.joining(", ")) + " too";
        }
        return KeyWording.isOneOfSeveral(key) || !key.holdsSecret() ? use : null;
    }

    /**
     * Describes the wrapping of one key by another, with the fingerprint of a public wrapping key. Anybody can store a
     * public key under any free label, so only the fingerprint tells approvers who gets the wrapped key.
     */
    private String wrapping(HsmObject wrappingKey, HsmObject wrapped, String howOften) {
        byte[] info = wrappingKey.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        return operation + " " + KeyWording.version(wrapped) + " (" + wrapped.id() + ") " + howOften + " with "
                + KeyWording.version(wrappingKey)
                + (info.length == 0
                        ? ""
                        : ", whose SHA-256 is " + KeyWording.fingerprint(info).replaceAll("(.{8})(?=.)", "$1 "));
    }

    /**
     * Returns the key's label for a request. A long label is truncated, because a request that is too long could not be
     * read back and would block all other requests.
     */
    String label() {
        return key == null ? "" : ShownText.cut(KeyWording.label(key), KeyWording.LONGEST_IN_REQUEST);
    }

    String tags() {
        return key == null
                ? ""
                : ShownText.cut(String.join(",", PolicyTags.of(key.attributes())), KeyWording.LONGEST_IN_REQUEST);
    }

    /** Returns the label and the tags of a key, as the audit records of its uses have them. */
    public static KeyDetails details(HsmObject key) {
        return new KeyDetails(VersionId.family(key.attributes()), String.join(",", PolicyTags.of(key.attributes())));
    }

    AuditEvent.Builder event(AuditAction what) {
        AuditEvent.Builder event = AuditEvent.of(what).actor(requester.actor()).token(token);
        if (requester.session() != null) {
            event.session(requester.session());
        }
        if (key != null) {
            event.object(key.id(), key.version()).key(details(key));
        }
        if (other != null) {
            event.detail("wrapped", KeyWording.label(other))
                    .detail("wrapped-id", other.id().toString());
        }
        if (mechanism != null) {
            event.mechanism(mechanism);
        }
        return event;
    }
}
