// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.Decrypt;
import org.ferrohsm.core.admin.KeyAction.Encrypt;
import org.ferrohsm.core.admin.KeyAction.Sign;
import org.ferrohsm.core.admin.KeyAction.Verify;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.profile.Rule;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.CipherStream;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.Signer;
import org.ferrohsm.crypto.mechanism.Verifier;
import org.ferrohsm.crypto.mechanism.family.ContextKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.Binding;

/**
 * Uses a key that works only with a context. The derived key lasts for one call and is never an object, so the key's own states,
 * rules and counts apply, and no program can ask for it.
 */
public record DerivedUses(Gate gate, Engines engines) {
    /** A key as the gate is to see it. */
    private record Unrestricted(HsmObject key) {}

    /** Adds what makes a new key work only with a context. Its public key gets it too, to show that it verifies nothing. */
    static Template.Builder restrict(Session session, Template.Builder key, KeyType type, Derivation derivation) {
        if (derivation == Derivation.NONE) {
            return key;
        }
        if (type != KeyType.AES && (type != KeyType.ED25519 || derivation == Derivation.CONVERGENT)) {
            throw Fault.KEY_TYPE_INCONSISTENT.because(
                    "only AES and Ed25519 keys can be derived, and only AES keys can be convergent");
        }
        session.access().rules().deriveFromContext();
        if (derivation == Derivation.CONVERGENT) {
            requireConvergence(session);
        }
        return key.put(Cka.CKA_ALLOWED_MECHANISMS, derivation.allowedMechanisms());
    }

    private static void requireConvergence(Session session) {
        if (session.access().rules().has(Rule.APPROVED)) {
            throw Fault.MECHANISM_INVALID.because(
                    "convergent encryption is not an approved use of GCM, so the profile strict refuses it");
        }
    }

    /** A program can put an ordinary key in a derived version's place. It would ignore the contexts that keep tenants apart. */
    static void requireContextCounts(VersionedKey versionedKey, ClientKeyVersion key, KeyRequest request) {
        if ((request.action() instanceof Encrypt || request.action() instanceof Sign)
                && key.derivation() == Derivation.NONE
                && request.contextOrEmpty().length > 0
                && versionedKey.versions().stream().anyMatch(each -> each.derivation() != Derivation.NONE)) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "version " + key.number()
                            + " is not derived, unlike others of this key, so it would ignore the context: give that version another label, and rotate the key");
        }
    }

    static byte[] publicKey(HsmObject key, byte[] context) {
        try (HsmObject derived = ContextKeys.derive(key, context)) {
            return derived.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        }
    }

    /** {@code handle} is that of the key or, for verifying, of its public key. */
    CallResult run(Session session, ClientKeyVersion key, long handle, Algorithm algorithm, KeyRequest request) {
        Right operation = request.action().right();
        byte[] companion = companion(request.action());
        session.access().rules().deriveFromContext();
        byte[] context = request.contextOrEmpty();
        if (context.length == 0) {
            throw Fault.ARGUMENTS_BAD.because(Derivation.NEEDS_CONTEXT);
        }
        HsmObject admitted = session.access()
                .open(handle, Fault.KEY_HANDLE_INVALID)
                .prepared(
                        Unrestricted.class,
                        own -> new Unrestricted(own.seenAs(own.attributes().without(Cka.CKA_ALLOWED_MECHANISMS))))
                .key;
        Mechanism mechanism = gate.mechanism(session, algorithm.call().type());
        boolean converges = key.derivation() == Derivation.CONVERGENT && operation == Right.ENCRYPT;
        if (converges) {
            requireConvergence(session);
        }
        Lease lease = admit(session, admitted, algorithm, operation);
        lease.bindAssociated(Binding.of("context").with(context).with(companion).bytes());
        lease.bind(algorithm.input());
        HsmObject base = key.open(session.access());
        byte[] result;
        try (HsmObject derived = ContextKeys.derive(base, context)) {
            result = switch (operation) {
                case ENCRYPT ->
                    encrypt(
                            mechanism,
                            derived,
                            algorithm.input(),
                            companion,
                            converges
                                    ? ContextKeys.nonce(
                                            base, context, companion, algorithm.input(), Algorithm.NONCE_BYTES)
                                    : randomNonce());
                case DECRYPT ->
                    whole(
                            Objects.requireNonNull(mechanism.decryptor())
                                    .open(derived, algorithm.call().parameters()),
                            algorithm.input());
                case SIGN -> sign(mechanism, derived, algorithm);
                default -> verify(mechanism, derived, algorithm, companion);
            };
        } catch (HsmException e) {
            lease.failed(e.fault());
            if (e.fault() != Fault.SIGNATURE_INVALID && e.fault() != Fault.SIGNATURE_LEN_RANGE) {
                throw e;
            }
            return new CallResult(operation, key.number(), algorithm.name(), new byte[] {0}, Optional.empty());
        }
        try {
            lease.used();
        } catch (RuntimeException e) {
            Arrays.fill(result, (byte) 0);
            throw e;
        }
        return new CallResult(
                operation, key.number(), algorithm.name() + (converges ? "-convergent" : ""), result, Optional.empty());
    }

    /** What comes with the data: the associated data of a cipher, or the signature to verify. */
    private static byte[] companion(KeyAction action) {
        if (action instanceof Encrypt encrypt) {
            return encrypt.associatedData();
        } else if (action instanceof Decrypt decrypt) {
            return decrypt.associatedData();
        }
        return action instanceof Verify verify ? verify.signature() : new byte[0];
    }

    private Lease admit(Session session, HsmObject key, Algorithm algorithm, Right operation) {
        return switch (operation) {
            case ENCRYPT ->
                gate.admit(
                        session,
                        AuditAction.ENCRYPT,
                        key,
                        new MechanismCall(Ckm.CKM_AES_GCM, Algorithm.randomNonce()),
                        Cka.CKA_ENCRYPT);
            case DECRYPT -> gate.admit(session, AuditAction.DECRYPT, key, algorithm.call(), Cka.CKA_DECRYPT);
            case SIGN -> gate.admit(session, AuditAction.SIGN, key, algorithm.call(), Cka.CKA_SIGN);
            default -> gate.admit(session, AuditAction.VERIFY, key, algorithm.call(), Cka.CKA_VERIFY);
        };
    }

    private byte[] randomNonce() {
        byte[] nonce = new byte[Algorithm.NONCE_BYTES];
        engines.random().nextBytes(nonce);
        return nonce;
    }

    private static byte[] encrypt(
            Mechanism mechanism, HsmObject key, byte[] plaintext, byte[] associated, byte[] nonce) {
        GcmParameters parameters = new GcmParameters(nonce, associated, Algorithm.TAG_BITS);
        return Algorithm.join(
                nonce, whole(Objects.requireNonNull(mechanism.encryptor()).open(key, parameters), plaintext));
    }

    private static byte[] whole(CipherStream cipher, byte[] data) {
        return cipher.finish(data, 0, data.length);
    }

    private static byte[] sign(Mechanism mechanism, HsmObject key, Algorithm algorithm) {
        Signer signer = Objects.requireNonNull(mechanism.signer())
                .open(key, algorithm.call().parameters());
        signer.update(algorithm.input(), 0, algorithm.input().length);
        return signer.sign();
    }

    private static byte[] verify(Mechanism mechanism, HsmObject key, Algorithm algorithm, byte[] signature) {
        try (HsmObject half = ContextKeys.publicHalf(key)) {
            Verifier verifier = Objects.requireNonNull(mechanism.verifier())
                    .open(half, algorithm.call().parameters());
            verifier.update(algorithm.input(), 0, algorithm.input().length);
            verifier.verify(signature);
            return new byte[] {1};
        }
    }
}
