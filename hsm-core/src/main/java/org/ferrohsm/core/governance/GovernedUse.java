// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.DataChecksum;
import org.ferrohsm.core.admin.SignedData;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.InputChecksum;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.content.SignedInput;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * One use of a key that a policy decides on. An approval is bound to the whole input, so the decision is made when the
 * input ends and before the key computes: the approval is then spent, or a request is opened. If the result is to be
 * stored, the approval is only checked at that point, and is spent together with the result.
 *
 * <p>A computation that fails spends the approval too, or one approval would give a caller any number of answers. A
 * failure of the store does not spend an approval that was only checked.
 */
public final class GovernedUse implements Lease {
    /** The domain separator for the digest of an operation's input. */
    public static final String DATA = "ferrohsm-approval-data-v1";

    private enum Stage {
        OPEN,
        /** The use was refused or has to wait for approval, and the audit log has recorded that. */
        REFUSED,
        /**
         * The approval has been checked and the key may compute. The approval is spent when the result or the failure
         * is recorded.
         */
        PERMITTED,
        SPENT
    }

    private final Governance governance;
    private GovernedAction action;
    private final MessageDigest data = Digests.begin(DATA);
    private byte @Nullable [] bound;
    private Runnable guard = () -> {};
    private UnaryOperator<HsmObject> newest = UnaryOperator.identity();

    /** Collects the input for modules; null unless the policy has modules and the operation has a message. */
    private Message.@Nullable Parts parts;

    private @Nullable Message message;

    /** Inspects the input of a signature; null for any other operation. */
    private @Nullable SignedInput input;

    /** Computes the checksum that approvers see; null unless a private key signs. */
    private @Nullable InputChecksum checksum;

    /** The details about the signed data that go into the audit record of a single signature. */
    private Map<String, String> signedDetails = Map.of();

    private boolean isResumed;
    private boolean isDescribed;
    private boolean isDeferred;
    private boolean isCertificate;
    private boolean stores;
    private Stage stage = Stage.OPEN;
    private Runnable approved = () -> {};

    /** The state for keeping the signature; null unless a rule may keep it for its caller. */
    private KeptSignatures.@Nullable Call keeping;

    /** The kept signature of an identical earlier call. It is set once the audit log has recorded the fetch. */
    private byte @Nullable [] fetched;

    public GovernedUse(Governance governance, GovernedAction action) {
        this.governance = governance;
        this.action = action;
        parts = action.operation().hasMessage() && governance.hasModules(action.token()) ? new Message.Parts() : null;
    }

    /**
     * Resumes a saved use, of whose input only the digest {@code bound} is known. {@code message} is null unless
     * modules need it.
     */
    GovernedUse(Governance governance, GovernedAction action, byte[] bound, @Nullable Message message) {
        this.governance = governance;
        this.action = action;
        this.bound = bound.clone();
        this.message = message;
        isResumed = true;
    }

    /**
     * Returns what another process needs to complete this use once it is approved, or null if no other process can.
     *
     * @param result the use's result, already sealed
     * @param sealer seals the message for the modules, which run again when the use is resumed
     */
    public @Nullable SavedUse saved(String function, byte[] result, UnaryOperator<byte[]> sealer) {
        byte[] digest = bound;
        return digest == null
                ? null
                : SavedUse.of(
                        function, action, digest, result, message == null ? null : sealer.apply(message.encode()));
    }

    /**
     * Sets the description that tells approvers what the data means. Use it only for data that the token has built
     * itself.
     */
    public GovernedUse describedAs(String text) {
        action = action.recovery() ? action.toMake(text) : action.describedAs(text);
        isDescribed = true;
        return this;
    }

    /** Passes the input to {@code signed}, whose findings are added to the description for approvers. */
    public GovernedUse signing(@Nullable SignedInput signed) {
        input = signed;
        HsmObject key = action.key();
        Long mechanism = action.mechanism();
        if (signed != null && mechanism != null && key != null && key.objectClass() == Cko.CKO_PRIVATE_KEY) {
            checksum = new InputChecksum(mechanism);
        }
        return this;
    }

    /** Adds a remark for approvers. */
    public GovernedUse noting(String remark) {
        action = action.noting(remark);
        return this;
    }

    /** Tells approvers what is done with the result. */
    public GovernedUse toMake(String effects) {
        action = action.toMake(effects);
        return this;
    }

    /**
     * Makes this use cover all signatures of a batch. {@code inputs} has the bytes that each of them signs.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if a module would have to decide on several
     *     signatures at once
     */
    public void cover(Batch batch, List<byte[]> inputs) {
        action = action.covering(batch);
        bound = batch.data();
        message = inputs.size() == 1 ? Message.of(inputs.get(0)) : null;
        ActivePolicy activePolicy = governance.activePolicy(action.token());
        if (message == null
                && activePolicy != null
                && governance.decide(activePolicy, action) instanceof Decision.AsksModules) {
            failed(Fault.FUNCTION_REJECTED);
            throw Reason.POLICY_DENIED.because(
                    "a module of the policy decides on each signature with this key: sign the files one at a time");
        }
    }

    /** Makes the rules for these keys apply as well. */
    public void alsoWith(List<HsmObject> keys) {
        action = action.alsoTo(keys);
    }

    /**
     * Sets a {@code check} that runs before the approval is spent, which may be long after the use began.
     * {@code current} returns the state of a key at that time.
     */
    public GovernedUse guardedBy(UnaryOperator<HsmObject> current, Runnable check) {
        newest = current;
        guard = check;
        return this;
    }

    @Override
    public void bind(byte[] part) {
        data.update(part);
        if (input != null) {
            input.add(part);
        }
        if (checksum != null) {
            checksum.add(part);
        }
        if (parts != null) {
            parts.add(part);
        }
    }

    @Override
    public void bindAssociated(byte[] part) {
        data.update(part);
    }

    @Override
    public int held() {
        return (parts == null ? 0 : parts.held()) + (input == null ? 0 : input.held());
    }

    @Override
    public void ofNothing() {
        action = action.withoutData();
    }

    @Override
    public boolean withholds() {
        return true;
    }

    /** Sets an {@code effect} that runs once the use is approved, before the key computes. */
    public GovernedUse whenApproved(Runnable effect) {
        approved = effect;
        return this;
    }

    /**
     * Whether the use needs approvers' votes whatever a module answers, rather than only being subject to a limit or a
     * module.
     */
    public boolean needsVotes() {
        ActivePolicy active = governance.activePolicy(action.token());
        Decision decision = active == null ? null : governance.decide(active, action);
        return (decision instanceof Decision.AsksModules asks ? asks.otherwise() : decision)
                instanceof Decision.NeedsApproval;
    }

    /**
     * Declares that {@link #used(Governance.Work)} will store the result. The approval is then only checked before the
     * key computes, and is spent in the transaction that stores the result.
     */
    public GovernedUse storing() {
        stores = true;
        return this;
    }

    /**
     * Lets the signature be kept and fetched again, if a rule allows that. The caller must then get the signature from
     * {@link #result}.
     */
    public void keptUnder(Supplier<PrivateRows> login) {
        ActivePolicy active = governance.activePolicy(action.token());
        if (active != null
                && action.canBeKept()
                && !isDeferred
                && active.policy().mayKeepSignatures(GovernedAction.facts(Objects.requireNonNull(action.key())))) {
            keeping = new KeptSignatures.Call(login);
        }
    }

    /**
     * Computes the result, or returns the kept signature of an identical earlier call. A new signature that may be kept
     * is stored in the transaction that spends its approval.
     */
    @Override
    public byte[] result(Supplier<byte[]> compute) {
        KeptSignatures.Call call = keeping;
        if (call == null || fetched != null) {
            return Objects.requireNonNullElseGet(fetched, compute);
        }
        byte[] made = compute.get();
        call.made = made;
        try {
            used();
        } catch (HsmException e) {
            Arrays.fill(made, (byte) 0);
            stage = Stage.REFUSED;
            throw e;
        } finally {
            call.made = null;
        }
        // An identical call may have spent the approval in the meantime. Then only that call's signature is returned.
        return Objects.requireNonNullElse(fetched, made);
    }

    @Override
    public void goOn() {
        if (stores || isDeferred || keeping != null) {
            approval();
            stage = Stage.PERMITTED;
        } else {
            used(tx -> List.of());
        }
    }

    @Override
    public void used() {
        if (stage != Stage.SPENT && !isDeferred) {
            used(tx -> List.of());
        }
    }

    /**
     * Makes this use check its approval without spending it. The result must not be given to the caller until
     * {@link RowUpdates} has spent the approval.
     */
    public GovernedUse deferred() {
        isDeferred = true;
        return this;
    }

    void usedFor(Execution.SpendOnBook change) {
        decide(change, tx -> List.of(action.event(action.action())));
    }

    /**
     * Completes a successful use. One transaction spends the approval, records the use and runs {@code work}, which
     * stores the result.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if the use is denied or not yet approved
     */
    public void used(Governance.Work work) {
        endInput();
        Optional<RequestRecord> ofCertificate = isCertificate ? approval() : Optional.empty();
        decide(new Execution.Spend(keeping, isResumed), tx -> {
            List<AuditEvent.Builder> events = new ArrayList<>();
            Batch batch = action.batch();
            for (Map<String, String> details : batch == null ? List.of(signedDetails) : batch.details()) {
                AuditEvent.Builder event = action.event(action.action());
                details.forEach(event::detail);
                if (action.times() > 1) {
                    event.detail("set-position", events.size() + 1).detail("set-size", action.times());
                }
                events.add(event);
            }
            events.addAll(work.run(tx));
            return events;
        });
        stage = Stage.SPENT;
        approved.run();
        ofCertificate.ifPresent(approval -> governance.signedCertificates().remember(action, approval));
    }

    /**
     * Refuses the use or opens a request, as {@link #used} would, but spends and counts nothing. Returns the approved
     * request, or empty if the use needs no approval or gets a kept signature.
     */
    public Optional<RequestRecord> approval() {
        List<RequestRecord> found = new ArrayList<>();
        decide(new Execution.Preview(found::add, keeping, isResumed), tx -> List.of());
        approved.run();
        return found.stream().findFirst();
    }

    private void decide(Execution.Mode mode, Governance.Work work) {
        if (fetched != null) {
            return;
        }
        try {
            guard.run();
            // End the input first, because that adds its description for approvers to the action.
            byte[] digest = endInput();
            governance.perform(action, digest, message, newest, mode, work);
            fetched = keeping == null ? null : keeping.found;
            stage = stage == Stage.REFUSED ? Stage.OPEN : stage;
        } catch (HsmException e) {
            // If the result is refused, stay PERMITTED, so that the approval is spent as for any other failure. A full
            // or broken store must not spend it.
            boolean isOfResult = e.request() == null && !(e.getCause() instanceof StoreException);
            stage = stage == Stage.PERMITTED && isOfResult ? stage : Stage.REFUSED;
            throw e;
        }
    }

    private byte[] endInput() {
        byte[] digest = bound;
        if (digest == null) {
            digest = data.digest();
            bound = digest;
            message = parts == null ? null : parts.joined();
            if (input != null && !isDescribed) {
                describe(input);
            }
        }
        return digest;
    }

    private void describe(SignedInput signed) {
        Optional<String> certificate = signed.ordinaryDer()
                .flatMap(der -> governance.signedCertificates().describe(action, der));
        Optional<String> effect = certificate.isPresent() ? Optional.empty() : signed.effect();
        certificate.ifPresent(this::describedAs);
        effect.ifPresent(this::toMake);
        isCertificate = certificate.isPresent();
        // Show the checksum only for ordinary data. Otherwise a match would wrongly suggest an ordinary signature of
        // the approver's file.
        if (checksum != null && !isCertificate && effect.isEmpty()) {
            checksum.end().ifPresent(value -> {
                noting(DataChecksum.remark(value));
                signedDetails = Map.of(SignedData.CHECKSUM, value);
            });
        }
    }

    @Override
    public void failed(Fault fault) {
        // A failure of the store or of a backup place reveals nothing about the key, so the approval stays and the call
        // can be repeated.
        if (stage == Stage.PERMITTED && fault != Fault.DEVICE_ERROR) {
            // If another call has spent the approval meanwhile, this throws a refusal, and the caller does not learn of
            // the failure.
            used(tx -> List.of());
        }
        if (stage != Stage.REFUSED) {
            governance.failed(action, fault);
        }
    }
}
