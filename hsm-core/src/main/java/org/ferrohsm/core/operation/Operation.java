// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.operation;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.UsedNonces;
import org.jspecify.annotations.Nullable;

/**
 * One running operation of a session. It ends with its result or with the first fault, but not with a length query or
 * with too little room (PKCS#11 3.2 sections 5.2 and 5.10): output that did not fit is kept until it is fetched.
 */
public abstract sealed class Operation
        permits SignOperation, VerifyOperation, SignedOperation, CipherOperation, DigestOperation, MessageOperation {
    static final byte[] NOTHING = new byte[0];

    /** The last step of an operation that waits for approval, and the bytes that its caller has for the result. */
    private record Waiting(Function<Permit, byte[]> work, int bound, int room) {}

    private final @Nullable Lease lease;
    private long held;
    private long input;
    private long leastValidatedInput = Long.MAX_VALUE;
    private boolean measured;
    private boolean settled;
    private boolean inParts;
    private boolean inOne;
    private boolean loginNeeded;
    private boolean patient;
    private boolean asynchronous;
    private @Nullable Waiting waiting;
    private @Nullable SealedOutcome early;
    private boolean repeatable;
    private byte @Nullable [] kept;
    private UsedNonces.@Nullable Pair nonce;

    /** {@code lease} is the recorded right to use the key, null where no key is used. */
    Operation(@Nullable Lease lease) {
        this.lease = lease;
    }

    /**
     * Whether a call may follow that gives everything at once ({@code whole}) or a part or the end of parts: the two do not
     * mix, not even where a single-part call has told no more than a length.
     */
    public final boolean takes(boolean whole) {
        return whole ? !inParts : !inOne;
    }

    /** A single-part call has come. */
    public final void takeWhole() {
        inOne = true;
    }

    final boolean inOne() {
        return inOne;
    }

    final boolean inParts() {
        return inParts;
    }

    final void takePart() {
        inParts = true;
    }

    /** The nonce that a program brought, which is used up when something leaves, and not by an operation that is cancelled. */
    public final void uses(UsedNonces.@Nullable Pair brought) {
        nonce = brought;
    }

    /** Whether a nonce has been brought that is not used up yet. */
    final boolean hasFreshNonce() {
        return nonce != null;
    }

    /** Uses the nonce up for a result that another process will hand out. */
    public final void leaveElsewhere() {
        leave(Output.of(NOTHING));
    }

    /** Lets an output go, if it is one, unless something else has left that was made with the same key and nonce. */
    final Output leave(Output output) {
        UsedNonces.Pair pair = nonce;
        byte[] bytes = output.bytes();
        if (pair != null && bytes != null) {
            nonce = null;
            try {
                pair.leave();
            } catch (HsmException e) {
                Arrays.fill(bytes, (byte) 0);
                throw e;
            }
        }
        return output;
    }

    /** Notes that it keeps {@code bytes} more in memory, or fewer if negative. */
    public final void hold(long bytes) {
        held += bytes;
    }

    /**
     * Roughly the bytes that it keeps in memory.
     *
     * @param request the length of the call that just ended; the call that began the operation brought its parameters
     */
    public long footprint(int request) {
        if (!measured) {
            measured = true;
            held += request;
        }
        // Buffers grow by doubling, and engines copy their parameters.
        return 2 * (Math.max(0, held) + (lease == null ? 0 : lease.held()))
                + (kept == null ? 0 : kept.length)
                + (waiting == null ? 0 : 2L * waiting.bound);
    }

    /** Its Init would succeed again, whatever the bytes of its IV and associated data. */
    public final void markRepeatable() {
        repeatable = true;
    }

    /** What a client may assume about the next operation with the same Init; null if nothing. */
    public final @Nullable Promise promise() {
        return repeatable ? terms() : null;
    }

    Promise terms() {
        return new Promise(false, 0);
    }

    /** A validated module does all of it, as an approved service if its input has at least so many bytes. */
    public final void markValidated(int leastInput) {
        leastValidatedInput = leastInput;
    }

    /** What the service indicator is to say once it has given its result. */
    public final boolean isValidated() {
        return input >= leastValidatedInput;
    }

    /** The key asks for the PIN before each use (CKA_ALWAYS_AUTHENTICATE). */
    public final void needLogin() {
        loginNeeded = true;
    }

    /** Whether the PIN is still owed. */
    public final boolean loginNeeded() {
        return loginNeeded;
    }

    /** The PIN has been given. */
    public final void loggedIn() {
        loginNeeded = false;
    }

    /** If it needs approval, it waits for that instead of ending. A caller who {@code returnsAtOnce} cannot bring more room later. */
    public final void bePatient(boolean returnsAtOnce) {
        patient = true;
        asynchronous = returnsAtOnce;
    }

    /** Whether it waits for approval: only {@link #complete} goes on with it. */
    public final boolean isAwaiting() {
        return waiting != null;
    }

    /** The most bytes that the result of a waiting operation can have. */
    public final int awaitedLength() {
        return Objects.requireNonNull(waiting).bound;
    }

    /** Computes the outcome of a waiting operation for another process, and returns what {@code sealer} makes of it. */
    public final byte[] sealOutcome(UnaryOperator<byte[]> sealer) {
        Waiting last = Objects.requireNonNull(waiting);
        SealedOutcome outcome =
                early != null ? early : SealedOutcome.of(last.bound, () -> last.work.apply(Permit.toSeal()));
        early = outcome;
        waiting = new Waiting(outcome::open, last.bound, last.room);
        return outcome.seal(sealer);
    }

    /** The right to use the key, null where no key is used. */
    public final @Nullable Lease lease() {
        return lease;
    }

    /** Another process goes on with what waits here: the operation is over and its use is not. */
    public final void handOver() {
        settled = true;
        wipe();
    }

    /**
     * The result that waited. If the caller's room was too little, this is its length, and the result is kept.
     *
     * @throws HsmException FUNCTION_REJECTED, with a request, if it still waits
     */
    public final Output complete() {
        Waiting last = Objects.requireNonNull(waiting);
        return leave(fit(compute(last), last.room));
    }

    /**
     * Applies the rule for output buffers to a step with a key.
     *
     * @param bound the most that {@code work} gives, by public sizes
     * @param input takes in the step's data, and shows nothing of the key
     */
    final Output produce(int room, int bound, boolean exact, Runnable input, Function<Permit, byte[]> work) {
        // Section 5.21.1: what may not fit is said at once, and only what fits waits.
        return produce(room, bound, exact || (asynchronous && withholds()), () -> {
            input.run();
            return compute(new Waiting(work, bound, room));
        });
    }

    /** Applies the rule for output buffers; {@code bound} is the most that {@code work} gives. */
    final Output produce(int room, int bound, boolean exact, Supplier<byte[]> work) {
        if (kept != null) {
            return fit(kept, room);
        }
        return room == Output.QUERY || (exact && room < bound) ? Output.lengthOnly(bound) : fit(work.get(), room);
    }

    private Output fit(byte[] ready, int room) {
        kept = room < ready.length ? ready : null;
        return kept == null ? Output.of(ready) : Output.lengthOnly(ready.length);
    }

    /** Asks, computes, and has the use recorded before its output may leave. */
    private byte[] compute(Waiting step) {
        Lease right = Objects.requireNonNull(lease);
        Permit permit = ask(right, step);
        byte[] output = right.result(() -> step.work.apply(permit));
        try {
            if (!settled) {
                settled = true;
                right.used();
            }
            return output;
        } catch (HsmException e) {
            Arrays.fill(output, (byte) 0);
            throw e;
        } finally {
            wipe();
        }
    }

    private Permit ask(Lease right, Waiting step) {
        waiting = null;
        try {
            return Permit.of(right);
        } catch (HsmException e) {
            waiting = patient && e.request() != null ? step : null;
            throw e;
        }
    }

    private void wipe() {
        if (kept != null) {
            Arrays.fill(kept, (byte) 0);
            kept = null;
        }
        if (early != null) {
            early.wipe();
            early = null;
        }
    }

    /** Tells the lease what the key is used on. */
    final void bind(byte[] part) {
        input += part.length;
        if (lease != null) {
            lease.bind(part);
        }
    }

    /** Tells the lease that the key is used on no data. */
    final void ofNothing() {
        if (lease != null) {
            lease.ofNothing();
        }
    }

    /** Whether nothing may leave before the end. */
    final boolean withholds() {
        return lease != null && lease.withholds();
    }

    /** The operation ends without a result. */
    public void fail(Fault fault) {
        wipe();
        if (lease != null && !settled) {
            settled = true;
            lease.failed(fault);
        }
    }
}
