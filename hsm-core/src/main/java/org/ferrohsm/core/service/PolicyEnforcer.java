// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.governance.ImpliedOperations;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.profile.Rule;
import org.ferrohsm.core.secret.ClosedSecretException;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.TokenAdmin;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.PolicyTags;
import org.jspecify.annotations.Nullable;

/** Applies a token's policy to the calls of sessions. A call goes on freely, goes on with an approval, or is refused. */
final class PolicyEnforcer {
    private static final Map<AuditAction, GovernedOperation> OPERATIONS = Map.of(
            AuditAction.SIGN, GovernedOperation.SIGN,
            AuditAction.VERIFY, GovernedOperation.VERIFY,
            AuditAction.ENCRYPT, GovernedOperation.ENCRYPT,
            AuditAction.DECRYPT, GovernedOperation.DECRYPT,
            AuditAction.KEY_DERIVE, GovernedOperation.DERIVE,
            AuditAction.KEY_WRAP, GovernedOperation.WRAP,
            AuditAction.KEY_UNWRAP, GovernedOperation.UNWRAP,
            AuditAction.KEY_ENCAPSULATE, GovernedOperation.ENCAPSULATE,
            AuditAction.KEY_DECAPSULATE, GovernedOperation.DECAPSULATE);

    private final Gate gate;
    private final Governance governance;
    private final MechanismTable mechanisms;
    private final CopyGuard copies;
    private final SecureRandom random;

    PolicyEnforcer(Gate gate, Governance governance, MechanismTable mechanisms, CopyGuard copies, SecureRandom random) {
        this.gate = gate;
        this.governance = governance;
        this.mechanisms = mechanisms;
        this.copies = copies;
        this.random = random;
    }

    /**
     * A use of a key.
     *
     * @param other the key that is wrapped, null if there is none
     * @param usage the attribute that permits it
     */
    record Use(AuditAction action, HsmObject key, @Nullable HsmObject other, MechanismCall call, long usage) {
        Use withKey(HsmObject newer) {
            return new Use(action, newer, other, call, usage);
        }

        boolean isTagged() {
            return PolicyTags.has(key.attributes()) || (other != null && PolicyTags.has(other.attributes()));
        }
    }

    @Nullable
    ActivePolicy activePolicy(Session session) {
        return governance.activePolicy(session.access().token());
    }

    /** The right to use a key of which the policy has something to say; null if it lets it go. */
    @Nullable
    GovernedUse governed(Session session, Use use, @Nullable ActivePolicy activePolicy, @Nullable KeyState recovery) {
        if (activePolicy == null && !use.isTagged()) {
            return null;
        }
        if (!use.key.onToken()) {
            requireCurrent(session, use, activePolicy);
        }
        if (use.other != null && !use.other.onToken()) {
            requireCurrent(session, use.withKey(use.other), activePolicy);
        }
        GovernedAction asked = action(session, use, recovery);
        if (isFree(session, activePolicy, asked, use.key)) {
            return null;
        }
        PolicyDocument policy = Objects.requireNonNull(activePolicy).policy();
        // A limit alone opens no request, and its uses should not pay for a lookup.
        if (governance.decide(activePolicy, asked) instanceof Decision.Allow) {
            return new GovernedUse(governance, asked);
        }
        ShownKey key = shown(session, policy, use.key);
        Optional<ShownKey> other = Optional.ofNullable(use.other).map(wrapped -> shown(session, policy, wrapped));
        GovernedUse governed = new GovernedUse(
                governance,
                action(
                        session,
                        new Use(use.action, key.key(), other.map(ShownKey::key).orElse(null), use.call, use.usage),
                        recovery));
        key.remark().ifPresent(governed::noting);
        if (other.isPresent()) {
            // Even a protected name proves nothing here, because a program can give an unused one to any trusted key.
            governed.noting("the requester may have chosen the label of the wrapping key");
        }
        other.flatMap(ShownKey::remark).ifPresent(governed::noting);
        return governed;
    }

    /** Lets the signature of a lease be kept for its caller, who must take it from {@link Lease#result}. */
    void mayKeep(Session session, Lease lease) {
        if (lease instanceof GovernedUse use && session.access().keys().openPrivate()) {
            use.keptUnder(() -> new PrivateRows(session.access().keys(), random));
        }
    }

    private ShownKey shown(Session session, PolicyDocument policy, HsmObject key) {
        List<HsmObject> stored = copies.storedCopies(session.access(), key);
        Optional<HsmObject> destroyed = key.onToken() || !stored.isEmpty()
                ? Optional.empty()
                : copies.destroyedOriginal(session.access(), policy, key);
        return destroyed
                .map(original -> ShownKey.ofDestroyed(key, original))
                .orElseGet(() -> ShownKey.of(policy, key, stored));
    }

    private GovernedAction action(Session session, Use use, @Nullable KeyState recovery) {
        return recovery == null ? action(session, use) : action(session, use).asRecovery(recovery);
    }

    /** Like {@link #governed}, for a use that the key's rules let go. */
    GovernedUse governedAnyway(Session session, Use use) {
        return new GovernedUse(governance, action(session, use));
    }

    /**
     * Refuses to go on with what was let go under {@code before}, if what is in force now asks for more. Each change of a token's
     * governance gives another object, so that nothing is asked where neither that nor the key has changed.
     */
    @SuppressWarnings("ReferenceEquality")
    void requireFree(Session session, Use use, @Nullable ActivePolicy before) {
        ActivePolicy now = activePolicy(session);
        if (now == null && before == null) {
            return;
        }
        HsmObject key = session.access().newest(use.key);
        boolean isUnchanged = key.version() == use.key.version();
        if (isUnchanged) {
            requireCurrent(session, use, before);
        }
        if (isUnchanged && now == before) {
            return;
        }
        if (governed(session, use.withKey(key), now, null) != null) {
            throw gate.refuse(
                    session,
                    use.action,
                    key,
                    use.call.type(),
                    Fault.FUNCTION_REJECTED.because(
                            "the policy has changed since the operation began, and is stricter now: start again"));
        }
    }

    /** Refuses a key that is held in memory since {@code before} was in force, if its value has come under stricter rules. */
    @SuppressWarnings("ReferenceEquality")
    void requireCurrent(Session session, Use use, @Nullable ActivePolicy before) {
        ActivePolicy now = activePolicy(session);
        boolean isOutdated;
        try {
            isOutdated = now != null && copies.isOutdated(session.access(), now.policy(), use.key);
        } catch (ClosedSecretException e) {
            // The program has destroyed the key during its operation, so there is no value left to compare.
            isOutdated = use.key.firstUse().isStored() || now != before;
        }
        if (isOutdated) {
            throw gate.refuse(session, use.action, use.key, use.call.type(), CopyGuard.refusal());
        }
    }

    /** Like {@link #requireFree}, for a use that turns out to be one on no data, if that gives more. */
    void requireFreeOfData(Session session, Use use) {
        ActivePolicy now = activePolicy(session);
        if (now == null) {
            return;
        }
        GovernedAction governedAction = action(session, use);
        if (!governedAction.given().ofNothing().isEmpty()
                && !isFree(session, now, governedAction.withoutData(), use.key)) {
            throw gate.refuse(
                    session,
                    use.action,
                    use.key,
                    use.call.type(),
                    Fault.FUNCTION_REJECTED.because(
                            "a tag over no data is a signature, which the policy has rules for: call C_Sign"));
        }
    }

    /** Whether a use is a signature, or one can be computed from its result. */
    boolean givesSignature(Session session, Use use) {
        return use.action == AuditAction.SIGN
                || use.action == AuditAction.COSIGN
                || action(session, use).given().operations().contains(GovernedOperation.SIGN);
    }

    private GovernedAction action(Session session, Use use) {
        GovernedOperation operation = OPERATIONS.getOrDefault(use.action, GovernedOperation.DIGEST);
        ImpliedOperations given = operation == GovernedOperation.DIGEST
                ? ImpliedOperations.NOTHING
                : ImpliedOperations.of(mechanisms.require(use.call.type()), use.usage, choosesNonce(session, use.call));
        return new GovernedAction(
                session.access().token(),
                Gate.requester(session),
                use.action,
                operation,
                use.key,
                use.other,
                use.call.type(),
                CallBytes.parameters(use.call.parameters()),
                null,
                given,
                false,
                List.of(),
                List.of(),
                null);
    }

    /** Whether the caller knows the nonce beforehand: a counter is known where the token's profile begins it at zero. */
    static boolean choosesNonce(Session session, MechanismCall call) {
        if (!(call.parameters() instanceof MessageParameters message)) {
            return true;
        }
        boolean random = message.generator() == Ckg.CKG_GENERATE || message.generator() == Ckg.CKG_GENERATE_RANDOM;
        return message.generator() == Ckg.CKG_NO_GENERATE
                || (!random && !session.access().rules().has(Rule.IV_ONCE));
    }

    /** Whether the policy lets an operation go; FUNCTION_REJECTED, recorded, if it forbids it. */
    private boolean isFree(
            Session session, @Nullable ActivePolicy activePolicy, GovernedAction governedAction, HsmObject key) {
        long mechanism = governedAction.mechanism() == null ? 0 : governedAction.mechanism();
        if (activePolicy == null) {
            throw gate.refuse(session, governedAction.action(), key, mechanism, Gate.noPolicy());
        }
        Decision decision = governance.decide(activePolicy, governedAction);
        if (decision instanceof Decision.Deny deny) {
            throw gate.refuse(
                    session,
                    governedAction.action(),
                    key,
                    mechanism,
                    Reason.POLICY_DENIED.because("the policy does not allow it: " + deny.reason()));
        }
        return decision instanceof Decision.Allow allow && allow.limits().isEmpty();
    }

    /** Whether a key's value may be shown: with it everything can be done that the policy has rules for. */
    boolean showsValue(Session session, HsmObject key) {
        ActivePolicy activePolicy = activePolicy(session);
        if (activePolicy == null) {
            return true;
        }
        if (copies.isOutdated(session.access(), activePolicy.policy(), key)) {
            return false;
        }
        GovernedAction leaving = GovernedAction.onKey(
                session.access().token(), Gate.requester(session), AuditAction.KEY_WRAP, GovernedOperation.EXPORT, key);
        return governance.decide(activePolicy, leaving) instanceof Decision.Allow allow
                && allow.limits().isEmpty();
    }

    /**
     * Destroys a stored object: by {@code ungoverned} or, where the policy has something to say, by {@code work} and with its
     * approval.
     *
     * @throws HsmException FUNCTION_REJECTED if that is not allowed or not approved yet
     */
    void destroy(Session session, HsmObject key, Governance.Work work, Runnable ungoverned) {
        ActivePolicy activePolicy = activePolicy(session);
        if ((activePolicy == null && !PolicyTags.has(key.attributes()))
                || isFree(session, activePolicy, destruction(session, key), key)) {
            ungoverned.run();
        } else {
            destroyUnderPolicy(session, key, work);
        }
    }

    private GovernedAction destruction(Session session, HsmObject key) {
        return GovernedAction.onKey(
                session.access().token(),
                Gate.requester(session),
                LockedParts.destructionOf(session, activePolicy(session), key),
                GovernedOperation.DESTROY,
                key);
    }

    /**
     * Whose a change of the token itself is: {@code alone}'s where no policy has something to say of it, else one of the
     * policy's approval, in one transaction with it.
     *
     * @param what what is changed, for approvers
     * @param data digest of what it is changed to
     */
    TokenAdmin.Carrier carrier(
            UUID token,
            Requester requester,
            AuditAction action,
            GovernedOperation operation,
            String what,
            byte[] data,
            TokenAdmin.Carrier alone) {
        ActivePolicy activePolicy = governance.activePolicy(token);
        GovernedAction governedAction = GovernedAction.onToken(token, requester, action, operation, what);
        return activePolicy == null || governance.decide(activePolicy, governedAction) instanceof Decision.Allow
                ? alone
                : change -> governance.perform(governedAction, data, tx -> List.of(change.make(tx)));
    }

    /** What approvers must know of initialising a token again, beyond the loss of its objects. */
    String remarkOnErasing(UUID token) {
        return governance.activePolicy(token) != null
                ? "; while it is empty, it then has no say in seals, backups and pruning"
                : "";
    }

    /** Does {@code work} if the key may be destroyed. */
    void destroy(Session session, HsmObject key, Governance.Work work) {
        destroy(session, key, work, () -> governance.performUngoverned(work));
    }

    private void destroyUnderPolicy(Session session, HsmObject key, Governance.Work work) {
        GovernedAction destruction = destruction(session, key);
        List<HsmObject> staying = copies.storedCopies(session.access(), key).stream()
                .filter(session.access().confinement()::sees)
                .toList();
        Optional<String> remark = staying.isEmpty()
                ? OpenPgpEnding.of(new OpenPgpRows(session, random), key, Action.DESTROY)
                : Optional.of(KeyWording.stayingCopies(staying));
        governance.perform(
                remark.map(destruction::noting).orElse(destruction), CallBytes.digest(CallBytes.key(key)), work);
    }

    /** Refuses a change or a copy that would take a key away from a rule of the policy. */
    void requireSameRules(Session session, AuditAction action, HsmObject before, HsmObject after) {
        ActivePolicy activePolicy = activePolicy(session);
        if (activePolicy != null
                && !activePolicy
                        .policy()
                        .rulesFor(GovernedAction.facts(after))
                        .containsAll(activePolicy.policy().rulesFor(GovernedAction.facts(before)))) {
            throw gate.refuse(
                    session,
                    action,
                    before,
                    0,
                    Fault.FUNCTION_REJECTED.because("the change would exempt the key from a policy rule"));
        }
        // A copy, or a session object, has no row that an approval could be spent with.
        if ((action == AuditAction.OBJECT_COPY || !before.onToken())
                && before.firstUse().isStored()
                && administersUses(session, before)
                && UseChanges.ofUses(before, after).isPresent()) {
            throw gate.refuse(
                    session,
                    action,
                    before,
                    0,
                    Fault.FUNCTION_REJECTED.because(
                            "the policy governs the key's uses and dates, so a copy must have the same: change the stored key"));
        }
    }

    private boolean administersUses(Session session, HsmObject key) {
        ActivePolicy activePolicy = activePolicy(session);
        return activePolicy != null
                && key.isKey()
                && activePolicy.policy().administersUsesOf(GovernedAction.facts(key));
    }

    /** The change of a stored key's attributes, if the policy's administration must approve it. */
    Optional<GovernedAction> ofChange(Session session, HsmObject before, HsmObject after) {
        ActivePolicy active = activePolicy(session);
        if (active == null || !before.isKey()) {
            return Optional.empty();
        }
        return UseChanges.ofAll(before, after)
                .filter(any -> LockedParts.isLocked(session, active, before))
                .or(() -> UseChanges.ofUses(before, after).filter(any -> administersUses(session, before)))
                .map(what -> GovernedAction.onKey(
                        session.access().token(),
                        Gate.requester(session),
                        AuditAction.OBJECT_CHANGE,
                        GovernedOperation.ATTRIBUTES,
                        before,
                        what));
    }

    /** Does {@code work}, which the policy has no say in. */
    void performUngoverned(Governance.Work work) {
        governance.performUngoverned(work);
    }

    /** Does {@code work} with the approval to give a key these attributes. */
    void perform(GovernedAction governedAction, HsmObject after, Governance.Work work) {
        Template.Builder attributes = Template.builder();
        after.attributes().asMap().forEach(attributes::put);
        governance.perform(governedAction, CallBytes.digest(CallBytes.template(attributes.build())), work);
    }
}
