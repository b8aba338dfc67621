// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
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

    /** The SubjectPublicKeyInfo of an Ed25519 key for a context. */
    public static byte[] publicKey(HsmObject key, byte[] context) {
        try (HsmObject derived = ContextKeys.derive(key, context)) {
            return derived.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        }
    }

    /** Encrypts with AES-GCM, and returns the nonce followed by the ciphertext. A convergent nonce depends on the message alone. */
    public byte[] encrypt(Use use, MessageParameters gcm, byte[] associated, boolean isConvergent) {
        HsmObject key = open(use);
        Mechanism mechanism = gate.mechanism(use.session, use.call.type());
        Lease lease = gate.admit(
                use.session,
                AuditAction.ENCRYPT,
                unrestricted(key),
                new MechanismCall(Ckm.CKM_AES_GCM, gcm),
                Cka.CKA_ENCRYPT);
        int length = gcm.nonce().length;
        return run(use, lease, key, associated, derived -> {
            byte[] nonce =
                    isConvergent ? ContextKeys.nonce(key, use.context, associated, use.input, length) : random(length);
            byte[] text = Objects.requireNonNull(mechanism.encryptor())
                    .open(derived, new GcmParameters(nonce, associated, gcm.tagBits()))
                    .finish(use.input, 0, use.input.length);
            return ByteBuffer.allocate(length + text.length)
                    .put(nonce)
                    .put(text)
                    .array();
        });
    }

    /** Decrypts; {@code associated} is also among the call's parameters. */
    public byte[] decrypt(Use use, byte[] associated) {
        HsmObject key = open(use);
        Mechanism mechanism = gate.mechanism(use.session, use.call.type());
        Lease lease = gate.admit(use.session, AuditAction.DECRYPT, unrestricted(key), use.call, Cka.CKA_DECRYPT);
        return run(
                use,
                lease,
                key,
                associated,
                derived -> Objects.requireNonNull(mechanism.decryptor())
                        .open(derived, use.call.parameters())
                        .finish(use.input, 0, use.input.length));
    }

    public byte[] sign(Use use) {
        HsmObject key = open(use);
        Mechanism mechanism = gate.mechanism(use.session, use.call.type());
        Lease lease = gate.admit(use.session, AuditAction.SIGN, unrestricted(key), use.call, Cka.CKA_SIGN);
        return run(use, lease, key, new byte[0], derived -> {
            Signer signer = Objects.requireNonNull(mechanism.signer()).open(derived, use.call.parameters());
            signer.update(use.input, 0, use.input.length);
            return signer.sign();
        });
    }

    /** Verifies a signature, or fails. The handle is the public key's, but deriving needs {@code privateKey}. */
    public void verify(Use use, HsmObject privateKey, byte[] signature) {
        HsmObject key = open(use);
        Mechanism mechanism = gate.mechanism(use.session, use.call.type());
        Lease lease = gate.admit(use.session, AuditAction.VERIFY, unrestricted(key), use.call, Cka.CKA_VERIFY);
        run(use, lease, privateKey, signature, derived -> {
            try (HsmObject half = ContextKeys.publicHalf(derived)) {
                Verifier verifier = Objects.requireNonNull(mechanism.verifier()).open(half, use.call.parameters());
                verifier.update(use.input, 0, use.input.length);
                verifier.verify(signature);
                return new byte[0];
            }
        });
    }

    private static HsmObject open(Use use) {
        return use.session.access().open(use.handle, Fault.KEY_HANDLE_INVALID);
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
            Use use, Lease lease, HsmObject base, byte[] companion, Function<HsmObject, byte[]> work) {
        lease.bindAssociated(
                Binding.of("context").with(use.context).with(companion).bytes());
        lease.bind(use.input);
        byte[] result;
        try (HsmObject derived = ContextKeys.derive(base, use.context)) {
            result = work.apply(derived);
        } catch (HsmException e) {
            lease.failed(e.fault());
            throw e;
        }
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
