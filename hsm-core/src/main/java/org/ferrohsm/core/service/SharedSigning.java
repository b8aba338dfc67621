// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.io.ByteArrayOutputStream;
import java.util.Optional;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.operation.SignOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.threshold.Answer;
import org.ferrohsm.core.threshold.Codec;
import org.ferrohsm.core.threshold.Epoch;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.core.threshold.JointSignature;
import org.ferrohsm.core.threshold.Links;
import org.ferrohsm.core.threshold.SigningCall;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.WholeSigner;
import org.ferrohsm.crypto.mechanism.family.SharedSignatures;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.SharedKey;

/**
 * Signing with a front's keys, which have no secret. The approval is checked first, then the co-signers are asked, and then the use
 * is recorded (ADR 46).
 */
public final class SharedSigning {
    /** As for a call of the HTTP service that waits. */
    private static final int MAX_SAVED = 64 * 1024;

    private final Gate gate;
    private final AuditLog audit;
    private final Links links;
    private final Engines engines;

    public SharedSigning(Gate gate, AuditLog audit, Links links, Engines engines) {
        this.gate = gate;
        this.audit = audit;
        this.links = links;
        this.engines = engines;
    }

    /** The signing operation of any key that has been admitted. */
    SignOperation open(
            Session session, Mechanism.SignerFactory factory, MechanismCall call, HsmObject key, Lease lease) {
        gate.enforcer().mayKeep(session, lease);
        if (!SharedKey.is(key.attributes())) {
            return new SignOperation(factory.open(key, call.parameters()), lease);
        }
        Use use = new Use(session, key, call, lease);
        return new SignOperation(
                new WholeSigner(SigningCall.MAX_INPUT, use.signature.length, whole -> use.signature), use);
    }

    /** Takes up what {@link Use#saved} has written. */
    Use resume(Session session, HsmObject key, byte[] saved, Lease lease) {
        return Codec.decode("the saved call", saved, fields -> {
            Use use = new Use(session, key, SigningCall.mechanism(fields), lease);
            use.parts.writeBytes(fields.anyBytes(6));
            use.pad();
            return use;
        });
    }

    /** One signature. Its operation holds an array of zeros, and {@link #used} fills that in. */
    final class Use implements Lease {
        private final Session session;
        private final HsmObject key;
        private final MechanismCall call;
        private final Lease lease;
        private final byte[] salt;
        private final byte[] signature;
        private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
        private byte[] input = new byte[0];
        private byte[] block = new byte[0];
        private Optional<RequestRecord> approval = Optional.empty();

        private Use(Session session, HsmObject key, MechanismCall call, Lease lease) {
            this.session = session;
            this.key = key;
            this.call = call;
            this.lease = lease;
            Epoch epoch = Epoch.of(key);
            signature = new byte[epoch.signatureLength()];
            if (epoch.publicKey().isRsa()) {
                salt = new byte
                        [SharedSignatures.checkRsa(call, epoch.publicKey().modulus(), engines)];
                engines.random().nextBytes(salt);
            } else {
                SharedSignatures.checkEd25519(call);
                salt = new byte[0];
            }
        }

        /** Pads now, so that nobody is asked to approve what the members would refuse. */
        private void pad() {
            input = parts.toByteArray();
            Group.PublicKey publicKey = Epoch.of(key).publicKey();
            if (publicKey.isRsa()) {
                block = SharedSignatures.rsaBlock(call, input, salt, publicKey.modulus(), engines);
            }
        }

        byte[] signature() {
            return signature;
        }

        Lease lease() {
            return lease;
        }

        /** The call and its input, for another session to go on with. */
        byte[] saved() {
            if (input.length > MAX_SAVED) {
                throw Fault.STATE_UNSAVEABLE.because(
                        "a call with a shared key can be saved with at most 64 KiB of data");
            }
            return Codec.encode(fields -> {
                SigningCall.putMechanism(fields, call);
                fields.put(6, input);
            });
        }

        @Override
        public void used() {
            SigningCall approved = new SigningCall(
                    call,
                    CallBytes.digest(input),
                    approval.map(record -> record.request().encode()).orElse(new byte[0]),
                    approval.stream()
                            .flatMap(record -> record.votes().values().stream())
                            .map(Vote::encode)
                            .toList());
            byte[] made = lease.recordingFailure(() -> lease.result(() -> {
                // A dealing may have ended since the operation began.
                Epoch epoch = Epoch.of(session.access().newest(key));
                JointSignature joint = new JointSignature(links, epoch, approved, input, this::recordWrong);
                return epoch.publicKey().isRsa() ? joint.rsa(block, salt) : joint.ed25519();
            }));
            lease.used();
            System.arraycopy(made, 0, signature, 0, signature.length);
        }

        private void recordWrong(Answer answer) {
            audit.refusals()
                    .record(gate.event(session, AuditAction.COSIGNER_FAULT)
                            .object(key.id(), key.version())
                            .label(Gate.label(key))
                            .detail("member", answer.member().name())
                            .detail("reason", answer.problem())
                            .build());
        }

        @Override
        public void bind(byte[] part) {
            lease.bind(part);
            parts.writeBytes(part);
        }

        @Override
        public int held() {
            return lease.held() + parts.size();
        }

        @Override
        public boolean withholds() {
            return true;
        }

        /** The approval is spent only once the co-signers have answered. Their absence says nothing of the key. */
        @Override
        public void goOn() {
            pad();
            if (lease instanceof GovernedUse governed) {
                approval = governed.approval();
            } else {
                lease.goOn();
            }
        }

        @Override
        public void failed(Fault fault) {
            lease.failed(fault);
        }
    }
}
