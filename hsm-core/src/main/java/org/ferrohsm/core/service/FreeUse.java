// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.content.SignedInput;
import org.ferrohsm.core.session.Session;
import org.jspecify.annotations.Nullable;

/**
 * A use of a key that needed no approval when it began. It can last long and return its result in parts, so the policy is checked
 * again for each part.
 */
final class FreeUse implements Lease {
    private final Lease lease;
    private final Gate gate;
    private final Session session;
    private final PolicyEnforcer.Use use;
    private final @Nullable SignedInput input;
    private final @Nullable ActivePolicy activePolicy;
    private final long stamp;
    private final long revision;
    private boolean isSettled;

    /**
     * {@code activePolicy} is the policy that allowed it, and {@code stamp} stands for the states of keys at that time. Both were read after
     * the store's {@code revision}.
     */
    FreeUse(
            Lease lease,
            Gate gate,
            Session session,
            PolicyEnforcer.Use use,
            @Nullable SignedInput input,
            @Nullable ActivePolicy activePolicy,
            long stamp,
            long revision) {
        this.revision = revision;
        this.lease = lease;
        this.gate = gate;
        this.stamp = stamp;
        this.session = session;
        this.use = use;
        this.input = input;
        this.activePolicy = activePolicy;
    }

    @Override
    public void bind(byte[] part) {
        if (input != null) {
            input.add(part);
        }
    }

    @Override
    public int held() {
        return input == null ? 0 : input.held();
    }

    @Override
    public void goOn() {
        requireStill();
        lease.goOn();
    }

    private void requireStill() {
        if (session.access().store().revision() != revision) {
            gate.states().requireStill(session, use, stamp, false);
            gate.enforcer().requireFree(session, use, activePolicy);
        }
    }

    /** For a key that has gone into a digest, which can be finished or restored much later. */
    void requireFree() {
        gate.enforcer().requireFree(session, use, activePolicy);
    }

    @Override
    public void ofNothing() {
        gate.enforcer().requireFreeOfData(session, use);
    }

    @Override
    public void used() {
        try {
            requireStill();
            if (input != null || session.access().store().revision() != revision) {
                gate.formats().requireStill(session, use, input);
            }
        } catch (HsmException e) {
            failed(e.fault());
            throw e;
        }
        isSettled = true;
        lease.used();
    }

    @Override
    public void failed(Fault fault) {
        if (!isSettled) {
            isSettled = true;
            lease.failed(fault);
        }
    }
}
