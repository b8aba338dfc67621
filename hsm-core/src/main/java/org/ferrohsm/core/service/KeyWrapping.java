// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.operation.Permit;
import org.ferrohsm.core.operation.TrailedStream;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.KeyWrapper;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.object.HsmObject;

/** The wrapping of one key under another (PKCS#11 3.2 sections 5.18.3 and 5.18.6). */
final class KeyWrapping {
    /** An RSA key has two integers as long as its modulus, and five of half that length. DSA and DH keys have fewer. */
    private static final int MODULI_IN_KEY = 5;

    private static final int FRAMING = 128;

    private final MechanismTable mechanisms;
    private final Gate gate;
    private final Nonces nonces;

    KeyWrapping(MechanismTable mechanisms, Gate gate, Nonces nonces) {
        this.mechanisms = mechanisms;
        this.gate = gate;
        this.nonces = nonces;
    }

    /** Wraps a key. */
    Output wrap(Session session, MechanismCall call, long wrappingHandle, long handle, int room) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        KeyWrapper wrapper = KeyService.able(mechanism, mechanism.wrapper());
        session.access().rules().wrapBy(call);
        mechanism.checkParameters(call.parameters());
        return wrap(session, mechanism, wrapper, call, wrappingHandle, handle, room);
    }

    /** See {@link KeyService#wrapLeaving}. */
    MessageOutcome wrapLeaving(
            Session session, MechanismCall call, long wrappingHandle, long handle, int room, boolean place) {
        LeftIv left = LeftIv.of(session, call, place);
        return left == null
                ? new MessageOutcome(wrap(session, call, wrappingHandle, handle, room), null, null)
                : wrapJoined(session, call.type(), left, wrappingHandle, handle, room);
    }

    /** Wraps a key with an authenticated cipher. */
    MessageOutcome wrapAuthenticated(
            Session session, MechanismCall call, long wrappingHandle, long handle, byte[] aad, int room) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        AuthenticatedWrapper wrapper = new AuthenticatedWrapper(mechanism, aad, nonces.toWrap(session));
        session.access().rules().wrapBy(call);
        Output output = wrap(session, mechanism, wrapper, call, wrappingHandle, handle, room);
        return output.bytes() == null
                ? new MessageOutcome(output, null, null)
                : new MessageOutcome(output, wrapper.nonce(), wrapper.tag());
    }

    /** Wraps as a message, and puts its parts one behind the other as C_WrapKey has them. */
    private MessageOutcome wrapJoined(
            Session session, long mechanism, LeftIv left, long wrappingHandle, long handle, int room) {
        MessageParameters message = left.message();
        int more = (int) message.tagBits() / Byte.SIZE + (left.appended() ? message.nonce().length : 0);
        MechanismCall call = new MechanismCall(mechanism, message);
        MessageOutcome parted = wrapAuthenticated(
                session, call, wrappingHandle, handle, left.given().aad(), room - more);
        byte[] wrapped = parted.output().bytes();
        byte[] nonce = parted.nonce();
        byte[] tag = parted.tag();
        if (wrapped == null || nonce == null || tag == null) {
            return new MessageOutcome(Output.lengthOnly(parted.output().length() + more), null, null);
        }
        byte[] whole = TrailedStream.followedBy(wrapped, tag);
        return left.appended()
                ? new MessageOutcome(Output.of(TrailedStream.followedBy(whole, nonce)), null, null)
                : new MessageOutcome(Output.of(whole), nonce, null);
    }

    /** The order of checks is that of section 5.18.3. */
    private Output wrap(
            Session session,
            Mechanism mechanism,
            KeyWrapper wrapper,
            MechanismCall call,
            long wrappingHandle,
            long handle,
            int room) {
        HsmObject wrappingKey = session.access()
                .withCurrentTrust(session.access().openSource(wrappingHandle, Fault.WRAPPING_KEY_HANDLE_INVALID));
        KeyService.requireType(mechanism, wrappingKey, Fault.WRAPPING_KEY_TYPE_INCONSISTENT);
        HsmObject key = session.access().openSource(handle, Fault.KEY_HANDLE_INVALID);
        gate.rights().requireUse(session, AuditAction.KEY_WRAP, wrappingKey, call, Cka.CKA_WRAP);

        Lease lease = gate.admitWrap(session, wrappingKey, key, call);
        lease.bind(CallBytes.key(key));
        AuthenticatedWrapper.bindAssociated(lease, wrapper);
        if (lease.withholds()) {
            // Nothing is approved for the sake of a length.
            int bound = lease.recordingFailure(
                    () -> KeySteps.wrappedLength(wrapper, wrappingKey, serialisedBound(key), call.parameters()));
            if (room < bound) {
                return Output.lengthOnly(bound);
            }
        }
        byte[] wrapped = Permit.compute(lease, permit -> {
            try (SecretBytes serialised = mechanisms.codec(key.keyType()).serialise(key)) {
                return new KeySteps(permit).wrap(wrapper, wrappingKey, serialised, call.parameters());
            }
        });
        lease.used();
        if (room >= wrapped.length) {
            gate.indicator().used(session, call, wrappingKey, Cka.CKA_WRAP);
        }
        return room < wrapped.length ? Output.lengthOnly(wrapped.length) : Output.of(wrapped);
    }

    /** The most bytes that a key has before it is wrapped. In PKCS#8, the length of an integer depends on its value. */
    private int serialisedBound(HsmObject key) {
        int modulus = key.attributes().bytes(Cka.CKA_MODULUS).length
                + key.attributes().bytes(Cka.CKA_PRIME).length;
        if (modulus > 0) {
            return MODULI_IN_KEY * modulus + FRAMING;
        }
        try (SecretBytes serialised = mechanisms.codec(key.keyType()).serialise(key)) {
            return serialised.length();
        }
    }
}
