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
 * A use of a key that a policy decides on. Its input is known only at its end, so that is where the approval is spent or a request is opened,
 * before the key computes. A failure after that spends the approval too, or one approval would buy any number of answers.
 */
public final class GovernedUse implements Lease {
    /** Precedes the data in its digest. */
    public static final String DATA = "ferrohsm-approval-data-v1";

    private enum Stage {
        OPEN,
        /** It was refused or has to wait, and that is on record. */
        REFUSED,
        /** The key may compute, and the approval is spent with the result or with the failure. */
        PERMITTED,
        SPENT
    }

    private final Governance governance;
    private GovernedAction action;
    private final MessageDigest data = Digests.begin(DATA);
    private byte @Nullable [] bound;
    private Runnable guard = () -> {};
    private UnaryOperator<HsmObject> newest = UnaryOperator.identity();

    /** Null unless the policy has modules. */
    private Message.@Nullable Parts parts;

    private @Nullable Message message;

    /** Null unless it is a signature. */
    private @Nullable SignedInput input;

    /** Null unless a private key signs. */
    private @Nullable InputChecksum checksum;

    /** What the record of a single signature says of its data. */
    private Map<String, String> signedDetails = Map.of();

    private boolean isResumed;
    private boolean isDescribed;
    private boolean isDeferred;
    private boolean isCertificate;
    private boolean stores;
    private Stage stage = Stage.OPEN;
    private Runnable approved = () -> {};

    /** Null unless it is a signature that a rule may keep for its caller. */
    private KeptSignatures.@Nullable Call keeping;

    /** The result of the same call before, once its fetch is on record. */
    private byte @Nullable [] fetched;

    public GovernedUse(Governance governance, GovernedAction action) {
        this.governance = governance;
        this.action = action;
        parts = action.operation().hasMessage() && governance.hasModules(action.token()) ? new Message.Parts() : null;
    }

    /** A use that was saved with only the digest of its input. {@code message} is null unless modules need it. */
    GovernedUse(Governance governance, GovernedAction action, byte[] bound, @Nullable Message message) {
        this.governance = governance;
        this.action = action;
        this.bound = bound.clone();
        this.message = message;
        isResumed = true;
    }

    /**
     * What another process needs to go on with it once it has been approved; null if none can.
     *
     * @param result what it gives, sealed
     * @param sealer seals the message for the modules, which are asked again
     */
    public @Nullable SavedUse saved(String function, byte[] result, UnaryOperator<byte[]> sealer) {
        byte[] digest = bound;
        return digest == null
                ? null
                : SavedUse.of(
                        function, action, digest, result, message == null ? null : sealer.apply(message.encode()));
    }

    /** Tells approvers what the data mean. Only for data that the token has built itself. */
    public GovernedUse describedAs(String text) {
        action = action.recovery() ? action.toMake(text) : action.describedAs(text);
        isDescribed = true;
        return this;
    }

    /** Hands the data to {@code signed}, and tells approvers what that makes of them. */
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
     * Makes it stand for all of a batch, whose signatures are of these {@code inputs}.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if a module would have to decide on several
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

    /** Runs {@code check} before the approval is spent, which may be long after the use began. {@code current} gives a key as it is then. */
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

    /** Runs {@code effect} once the use is approved, before the key computes. */
    public GovernedUse whenApproved(Runnable effect) {
        approved = effect;
        return this;
    }

    /** Whether people decide on it in any case, and not only a limit or a module. */
    public boolean needsVotes() {
        ActivePolicy active = governance.activePolicy(action.token());
        Decision decision = active == null ? null : governance.decide(active, action);
        return (decision instanceof Decision.AsksModules asks ? asks.otherwise() : decision)
                instanceof Decision.NeedsApproval;
    }

    /** Says that {@link #used(Governance.Work)} will store the result. */
    public GovernedUse storing() {
        stores = true;
        return this;
    }

    /** Lets a signature be kept and fetched again, where a rule allows that. Its bytes must then come from {@link #result}. */
    public void keptUnder(Supplier<PrivateRows> login) {
        ActivePolicy active = governance.activePolicy(action.token());
        if (active != null
                && action.canBeKept()
                && !isDeferred
                && active.policy().mayKeepSignatures(GovernedAction.facts(Objects.requireNonNull(action.key())))) {
            keeping = new KeptSignatures.Call(login);
        }
    }

    /** A signature that may be kept is stored in the transaction that spends its approval. */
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
        // The same call may have spent the approval in the meantime, and then only its signature leaves.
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

    /** Has the approval only checked. The result must stay in the core until {@link RowUpdates} has spent that. */
    public GovernedUse deferred() {
        isDeferred = true;
        return this;
    }

    void usedFor(Execution.SpendOnBook change) {
        decide(change, tx -> List.of(action.event(action.action())));
    }

    /**
     * The use succeeded, and what comes of it goes into the store with the approval's spending and the record of the use.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if it is not allowed, or not approved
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

    /** Refuses, or opens a request, as {@link #used} would, but spends and counts nothing. Empty if the use needs no approval, or gets a kept result. */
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
            // This comes first, because it adds to the action what approvers must know of the input.
            byte[] digest = endInput();
            governance.perform(action, digest, message, newest, mode, work);
            fetched = keeping == null ? null : keeping.found;
            stage = stage == Stage.REFUSED ? Stage.OPEN : stage;
        } catch (HsmException e) {
            // A refusal of the result spends the approval like any other failure. A full or broken store does not.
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
        // An equal checksum would suggest that it is an ordinary signature of the approver's file.
        if (checksum != null && !isCertificate && effect.isEmpty()) {
            checksum.end().ifPresent(value -> {
                noting(DataChecksum.remark(value));
                signedDetails = Map.of(SignedData.CHECKSUM, value);
            });
        }
    }

    @Override
    public void failed(Fault fault) {
        // A fault of the store or of a place says nothing of the key, and the call can be repeated.
        if (stage == Stage.PERMITTED && fault != Fault.DEVICE_ERROR) {
            // If another call has spent the approval meanwhile, this one is refused, and its failure does not show.
            used(tx -> List.of());
        }
        if (stage != Stage.REFUSED) {
            governance.failed(action, fault);
        }
    }
}
