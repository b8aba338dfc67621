// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiFunction;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.operation.Permit;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.Signer;
import org.ferrohsm.crypto.mechanism.Verifier;
import org.ferrohsm.crypto.mechanism.family.ContextKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.Binding;

/**
 * The operations with a key that works only with a context. The derived key lasts for one call and is never an object, so the key's
 * own states, rules and counts apply, and no program can ask for it.
 */
public record ContextKeyService(Gate gate, Engines engines) {
    /** One call with the key of {@code handle} and a context. */
    public record Use(Session session, long handle, byte[] context, MechanismCall call, byte[] input) {}

    /** A key as the gate is to see it. */
    private record Unrestricted(HsmObject key) {}

    private record Admitted(HsmObject key, Mechanism mechanism, Lease lease) {}

    /** The SubjectPublicKeyInfo of an Ed25519 key for a context. */
    public static byte[] publicKey(HsmObject key, byte[] context) {
        try (HsmObject derived = ContextKeys.derive(key, context)) {
            return derived.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        }
    }

    /** Encrypts with AES-GCM, and returns the nonce followed by the ciphertext. A convergent nonce depends on the message alone. */
    public byte[] encrypt(Use use, MessageParameters gcm, byte[] associated, boolean isConvergent) {
        Admitted admitted = admit(use, AuditAction.ENCRYPT, new MechanismCall(Ckm.CKM_AES_GCM, gcm), Cka.CKA_ENCRYPT);
        int length = gcm.nonce().length;
        return run(use, admitted.lease, admitted.key, associated, (permit, derived) -> {
            byte[] nonce = isConvergent
                    ? ContextKeys.nonce(admitted.key, use.context, associated, use.input, length)
                    : random(length);
            byte[] text = permit.finish(
                    Objects.requireNonNull(admitted.mechanism.encryptor())
                            .open(derived, new GcmParameters(nonce, associated, gcm.tagBits())),
                    use.input);
            return ByteBuffer.allocate(length + text.length)
                    .put(nonce)
                    .put(text)
                    .array();
        });
    }

    /** Decrypts; {@code associated} is also among the call's parameters. */
    public byte[] decrypt(Use use, byte[] associated) {
        Admitted admitted = admit(use, AuditAction.DECRYPT, use.call, Cka.CKA_DECRYPT);
        return run(
                use,
                admitted.lease,
                admitted.key,
                associated,
                (permit, derived) -> permit.finish(
                        Objects.requireNonNull(admitted.mechanism.decryptor()).open(derived, use.call.parameters()),
                        use.input));
    }

    public byte[] sign(Use use) {
        Admitted admitted = admit(use, AuditAction.SIGN, use.call, Cka.CKA_SIGN);
        gate.enforcer().mayKeep(use.session, admitted.lease);
        return run(use, admitted.lease, admitted.key, new byte[0], (permit, derived) -> {
            Signer signer = Objects.requireNonNull(admitted.mechanism.signer()).open(derived, use.call.parameters());
            signer.update(use.input, 0, use.input.length);
            return permit.sign(signer);
        });
    }

    /** Verifies a signature, or fails. The handle is the public key's, but deriving needs {@code privateKey}. */
    public void verify(Use use, HsmObject privateKey, byte[] signature) {
        Admitted admitted = admit(use, AuditAction.VERIFY, use.call, Cka.CKA_VERIFY);
        run(use, admitted.lease, privateKey, signature, (permit, derived) -> {
            try (HsmObject half = ContextKeys.publicHalf(derived)) {
                Verifier verifier =
                        Objects.requireNonNull(admitted.mechanism.verifier()).open(half, use.call.parameters());
                verifier.update(use.input, 0, use.input.length);
                permit.verify(verifier, signature);
                return new byte[0];
            }
        });
    }

    private Admitted admit(Use use, AuditAction action, MechanismCall call, long usage) {
        HsmObject key = use.session.access().open(use.handle, Fault.KEY_HANDLE_INVALID);
        Mechanism mechanism = gate.mechanism(use.session, use.call.type());
        return new Admitted(key, mechanism, gate.admit(use.session, action, unrestricted(key), call, usage));
    }

    /** The key's allowed mechanisms keep programs from using it without a context. */
    private static HsmObject unrestricted(HsmObject key) {
        return key.prepared(
                        Unrestricted.class,
                        own -> new Unrestricted(own.seenAs(own.attributes().without(Cka.CKA_ALLOWED_MECHANISMS))))
                .key;
    }

    /** {@code companion} is what comes with the data: the associated data of a cipher, or the signature to verify. */
    private static byte[] run(
            Use use, Lease lease, HsmObject base, byte[] companion, BiFunction<Permit, HsmObject, byte[]> work) {
        lease.bindAssociated(
                Binding.of("context").with(use.context).with(companion).bytes());
        lease.bind(use.input);
        byte[] result = Permit.compute(
                lease,
                permit -> lease.result(() -> {
                    try (HsmObject derived = ContextKeys.derive(base, use.context)) {
                        return work.apply(permit, derived);
                    }
                }));
        try {
            lease.used();
        } catch (RuntimeException e) {
            Arrays.fill(result, (byte) 0);
            throw e;
        }
        return result;
    }

    private byte[] random(int length) {
        byte[] nonce = new byte[length];
        engines.random().nextBytes(nonce);
        return nonce;
    }
}
