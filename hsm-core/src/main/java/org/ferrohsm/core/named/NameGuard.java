// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.named.Reservations.Objection;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.service.CopyGuard;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.ObjectApproval;
import org.ferrohsm.core.service.ObjectGuard;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.KeyRecords;
import org.ferrohsm.core.token.KeyRecords.By;
import org.ferrohsm.core.token.ObjectRows;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenAdmin;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/**
 * Checks PKCS#11 calls against the protected names (invariant 7): only a quorum can give such a name another key, and a
 * key that is stored again keeps its restrictions. {@link NameAdmission} makes the corresponding check for changes by
 * name.
 */
public record NameGuard(Gate gate, Governance governance, KeyRecords records, ObjectRows objectRows, ValueIndex index)
        implements ObjectGuard {
    /**
     * What the token already knows about the value of a new key.
     *
     * @param keys the restrictions of the stored keys with that value that have tags or are protected, or else those
     *     that were recorded for a key that had it
     * @param isGone whether no stored key has the value
     */
    record Past(List<AttributeSet> keys, boolean isGone) {
        static final Past NONE = new Past(List.of(), false);

        HsmObject restrict(HsmObject key) {
            return keys.isEmpty() ? key : key.seenAs(keys.stream().reduce(key.attributes(), Restrictions::with));
        }

        /**
         * Returns the recorded attributes of the destroyed key that had this value, or empty if a stored key has the
         * value or none is recorded.
         */
        Optional<AttributeSet> gone() {
            return keys.stream().filter(key -> isGone).findFirst();
        }

        /**
         * Returns a key with the same value that a rule selects or selected by its label, if that rule would not apply
         * to the new key.
         */
        Optional<AttributeSet> exempted(PolicyDocument policy, HsmObject key) {
            return keys.stream()
                    .filter(former -> !policy.rulesFor(GovernedAction.facts(key))
                            .containsAll(policy.rulesFor(GovernedAction.facts(former))))
                    .findFirst();
        }
    }

    static boolean isGoverned(PolicyDocument policy, AttributeSet key) {
        return PolicyTags.has(key) || policy.protects(GovernedAction.facts(key));
    }

    /** Returns whether the label or the CKA_ID changes, so that other lookups find the object afterwards. */
    static boolean isMoved(AttributeSet before, AttributeSet after) {
        return differ(Cka.CKA_LABEL, before, after) || differ(Cka.CKA_ID, before, after);
    }

    static boolean differ(long type, @Nullable AttributeSet before, AttributeSet after) {
        return before == null || !Arrays.equals(before.bytes(type), after.bytes(type));
    }

    Optional<PolicyDocument> policy(UUID token) {
        return Optional.ofNullable(governance.activePolicy(token)).map(ActivePolicy::policy);
    }

    Reservations reservations(StoreReader tx, TokenKeys keys, PolicyDocument policy) {
        return new Reservations(new Holders.Finder(tx, keys, objectRows, Planned.NOTHING), records, policy);
    }

    /**
     * Runs a query against the protected names, and returns its answer, or empty if the token has no protected names.
     * The query may be run twice.
     */
    <T> Optional<T> ask(TokenAccess access, Function<Reservations, Optional<T>> question) {
        return policy(access.token()).filter(PolicyDocument::protectsNames).flatMap(policy -> {
            TokenKeys keys = access.keys();
            return access.store().lookup(tx -> question.apply(reservations(tx, keys, policy)));
        });
    }

    Past past(TokenAccess access, HsmObject key) {
        PolicyDocument policy = key.holdsSecret() ? policy(access.token()).orElse(null) : null;
        if (policy == null) {
            return Past.NONE;
        }
        List<HsmObject> copies = index.withValuesOf(access, List.of(key)).get(0);
        List<AttributeSet> governed = copies.stream()
                .map(copy -> Restrictions.of(copy.attributes()))
                .filter(copy -> isGoverned(policy, copy))
                .toList();
        if (!governed.isEmpty()) {
            return new Past(governed, false);
        }
        byte[] value = records.valueOf(access.token(), key);
        return new Past(
                access.store().read(tx -> records.get(tx, access.token(), By.VALUE, value)).stream()
                        .toList(),
                copies.isEmpty());
    }

    @Override
    public HsmObject restricted(Session session, AuditAction action, HsmObject made) {
        if (action == AuditAction.KEY_UNWRAP) {
            made.firstUse().noteWrapped();
        }
        // Skip generated keys, and session keys that are not unwrapped. A program that creates or derives a session key
        // can compute with its value elsewhere anyway, and TLS servers make such keys for every connection.
        if (action == AuditAction.KEY_GENERATE || (!made.onToken() && action != AuditAction.KEY_UNWRAP)) {
            return made;
        }
        Past past = past(session.access(), made);
        if (past.keys.isEmpty()) {
            return made;
        }
        if (action == AuditAction.OBJECT_COPY) {
            // A copy only needs the tags, because the rules of C_CopyObject keep the other restrictions. Its source may
            // be a session key from before the stored key got its tags.
            HsmObject copy = made.seenAs(past.keys.stream()
                    .reduce(made.attributes(), (key, former) -> Restrictions.withTags(key, PolicyTags.of(former))));
            if (OutdatedCopies.escapes(policy(session.access().token()).orElseThrow(), copy, past.keys)) {
                throw gate.refuse(session, action, copy, 0, CopyGuard.refusal());
            }
            return copy;
        }
        HsmObject key = past.restrict(made);
        if (past.exempted(policy(session.access().token()).orElseThrow(), key).isPresent()) {
            throw gate.refuse(
                    session,
                    action,
                    key,
                    0,
                    Reason.POLICY_DENIED.because(
                            "the token knows this key under another label, and the new one would exempt it from a policy rule"));
        }
        return past.gone()
                .filter(former -> key.attributes().bytes(Cka.CKA_ID).length == 0)
                .map(former -> key.seenAs(key.attributes().toBuilder()
                        .put(Cka.CKA_ID, former.bytes(Cka.CKA_ID))
                        .build()))
                .orElse(key);
    }

    @Override
    public Consumer<StoreWriter> admit(
            Session session, AuditAction action, @Nullable HsmObject before, @Nullable HsmObject after) {
        Consumer<StoreWriter> admission = underPolicy(session, action, before, after);
        return after == null
                ? admission
                : admission.andThen(unusualLabels(session.access()).noting(after));
    }

    UnusualLabels unusualLabels(TokenAccess access) {
        return new UnusualLabels(records, access.token());
    }

    private Consumer<StoreWriter> underPolicy(
            Session session, AuditAction action, @Nullable HsmObject before, @Nullable HsmObject after) {
        TokenAccess access = session.access();
        PolicyDocument policy = policy(access.token()).orElse(null);
        if (policy == null) {
            return tx -> {};
        }
        Consumer<StoreWriter> noting =
                before == null ? tx -> {} : noting(access.token(), before, after == null ? null : after.attributes());
        if (after == null
                || !policy.protectsNames()
                || !(after.holdsSecret() || NamedKey.isPart(after))
                || (before != null && !isMoved(before.attributes(), after.attributes()))) {
            return noting;
        }
        TokenKeys keys = access.keys();
        Function<StoreReader, Optional<HsmException>> refusal =
                tx -> objection(reservations(tx, keys, policy), before, after).map(NameGuard::refusal);
        access.store().read(refusal).ifPresent(failure -> {
            throw gate.refuse(session, action, after, 0, failure);
        });
        Consumer<StoreReader> stillClean =
                CleanKeys.requiring(CleanKeys.admit(this, session, policy, Planned.of(before, after)));
        // Check again in the transaction, because the name may get its first key before this object is written.
        Consumer<StoreWriter> checking = tx -> refusal.apply(tx).ifPresent(failure -> {
            throw failure;
        });
        return checking.andThen(stillClean).andThen(noting);
    }

    @Override
    public Optional<ObjectApproval> approval(
            Session session, AuditAction action, @Nullable HsmObject before, List<HsmObject> after) {
        Optional<ObjectApproval> ofCopies = before == null && action != AuditAction.KEY_GENERATE
                ? ArrivingKeys.approval(this, session, action, after)
                : Optional.empty();
        Optional<ObjectApproval> ofCertificates = CertificateChanges.approval(this, session, action, before, after);
        if (ofCopies.isPresent() && ofCertificates.isPresent()) {
            throw Fault.FUNCTION_REJECTED.because(
                    "this stores both a copy of a protected key and a protected certificate: import them one after the other");
        }
        return ofCopies.or(() -> ofCertificates);
    }

    @Override
    public void requireFreeLabel(Session session, AuditAction action, HsmObject object) {
        ask(
                        session.access(),
                        reserved -> object.holdsSecret()
                                ? reserved.toNewLabel(object, other -> false)
                                : Optional.<Objection>empty())
                .ifPresent(objection -> {
                    throw gate.refuse(session, action, object, 0, refusal(objection));
                });
    }

    private static Optional<Objection> objection(Reservations reserved, @Nullable HsmObject before, HsmObject after) {
        AttributeSet old = before == null ? null : before.attributes();
        Optional<Objection> toLabel = differ(Cka.CKA_LABEL, old, after.attributes())
                        || Version.labelOf(after).isEmpty()
                ? reserved.toNewLabel(after, other -> false)
                : Optional.empty();
        if (toLabel.isPresent() || !differ(Cka.CKA_ID, old, after.attributes())) {
            return toLabel;
        }
        return reserved.toNewId(after, other -> false)
                .or(() -> before == null ? Optional.empty() : reserved.toOtherId(before, after.attributes()));
    }

    static HsmException refusal(Objection objection) {
        return objection.isCertain()
                ? Reason.POLICY_DENIED.because(objection.text())
                : Fault.USER_NOT_LOGGED_IN.because(
                        "log in first: a private key has this label or CKA_ID, and the policy may protect it");
    }

    /**
     * Returns the writes that update the token's {@link KeyRecords} when a stored object changes. {@code after} is null
     * if the object is destroyed.
     */
    Consumer<StoreWriter> noting(UUID token, HsmObject before, @Nullable AttributeSet after) {
        Optional<PolicyDocument> policy = policy(token);
        return tx -> policy.ifPresent(each -> new NameRelease(tx, token, records, each).note(before, after));
    }

    @Override
    public TokenAdmin.Erasure erasure(TokenDescription token) {
        Optional<PolicyDocument> policy = policy(token.id());
        return (tx, keys) -> policy.ifPresent(each -> objectRows.beforeErasing(
                tx, keys, object -> new NameRelease(tx, token.id(), records, each).note(object, null)));
    }

    @Override
    public void requireProfile(TokenDescription token, Profile profile) {
        policy(token.id()).ifPresent(policy -> CleanKeys.requireProfile(policy, profile));
    }

    @Override
    public void requireOwnLabel(String label, Stream<TokenDescription> others) {
        String plain = Spellings.plain(label);
        others.filter(other -> Spellings.plain(other.label()).equals(plain)
                        || other.serial().equalsIgnoreCase(plain))
                .filter(other ->
                        policy(other.id()).filter(PolicyDocument::protectsNames).isPresent())
                .findFirst()
                .ifPresent(other -> {
                    throw Reason.POLICY_DENIED.because("programs would take this token for the one in slot "
                            + other.slot() + ", whose policy protects the names of its keys: choose another label");
                });
    }

    /**
     * Refuses a stored object that a lookup of a protected name has found, if the object does not belong to that name's
     * key.
     */
    public void requireOwn(Session session, HsmObject object) {
        ask(session.access(), reserved -> reserved.toStoredLabel(object)).ifPresent(why -> {
            throw Reason.POLICY_DENIED.because(why + ": see `ferrohsm doctor --keys`");
        });
    }

    /**
     * Returns a sentence for each problem with the protected name or CKA_ID of the key that a stored object belongs to.
     */
    public List<String> inspect(Session session, HsmObject object) {
        return NameInspection.inForce(this, session.access())
                .map(inspection -> inspection.report(NamedKey.of(session.access(), object)))
                .orElse(List.of());
    }

    /**
     * Ends the protection of a name whose protected keys are gone, so that anybody can use the name again. The
     * administration must approve.
     */
    public void unreserve(Session session, String name) {
        NamedKeys.requireUser(session);
        session.application().caller().requireLocal("free a protected name");
        TokenAccess access = session.access();
        UUID token = access.token();
        Reservations.Reservation reserved = ask(access, each -> each.of(name))
                .orElseThrow(() -> Fault.KEY_HANDLE_INVALID.because(
                        "the policy does not protect the name " + KeyWording.quoted(name)));
        policy(token).flatMap(policy -> policy.ruleNaming(name)).ifPresent(rule -> {
            throw Fault.ACTION_PROHIBITED.because(rule.named() + " lists this label: remove it from the policy first");
        });
        if (ask(access, each -> Optional.of(each.isInUse(name))).orElse(false)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "a protected key still has this name, perhaps in the archive or the trash: destroy it, or change its tags");
        }
        String text = "stop protecting the name " + KeyWording.quoted(name)
                + ", so that any user can give it to a key without tags";
        byte[] subject = name.getBytes(StandardCharsets.UTF_8);
        List<byte[]> lost =
                ask(access, each -> Optional.of(each.lostRows(name).toList())).orElse(List.of());
        governance.perform(
                GovernedAction.onToken(
                        token, Gate.requester(session), AuditAction.KEY_STATE, GovernedOperation.STATE, text),
                CallBytes.digest(Binding.of("ferrohsm unreserve")
                        .with(subject)
                        .with(reserved.highest())
                        .bytes()),
                tx -> {
                    records.remove(tx, token, By.NAME, subject);
                    lost.forEach(row -> records.remove(tx, token, By.LOST_ROW, row));
                    return List.of(gate.event(session, AuditAction.OBJECT_CHANGE)
                            .label(name)
                            .detail("change", text));
                });
    }
}
