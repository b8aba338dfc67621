// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Optional;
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
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.Rule;
import org.ferrohsm.core.service.ContextKeyService;
import org.ferrohsm.core.service.ContextKeyService.Use;
import org.ferrohsm.core.session.Session;

/** The rules for keys that work only with a context, and clients' calls with them. */
public record DerivedUses(ContextKeyService keys) {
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

    /** {@code handle} is that of the key or, for verifying, of its public key. */
    CallResult run(Session session, ClientKeyVersion key, long handle, Algorithm algorithm, KeyRequest request) {
        session.access().rules().deriveFromContext();
        byte[] context = request.contextOrEmpty();
        if (context.length == 0) {
            throw Fault.ARGUMENTS_BAD.because(Derivation.NEEDS_CONTEXT);
        }
        KeyAction action = request.action();
        Use use = new Use(session, handle, context, algorithm.call(), algorithm.input());
        boolean converges = key.derivation() == Derivation.CONVERGENT && action instanceof Encrypt;
        if (converges) {
            requireConvergence(session);
        }
        byte[] result;
        if (action instanceof Encrypt encrypt) {
            result = keys.encrypt(use, Algorithm.randomNonce(), encrypt.associatedData(), converges);
        } else if (action instanceof Decrypt decrypt) {
            result = keys.decrypt(use, decrypt.associatedData());
        } else if (action instanceof Verify verify) {
            result = new byte[] {(byte) (verifies(use, key, verify.signature()) ? 1 : 0)};
        } else if (action instanceof Sign) {
            result = keys.sign(use);
        } else {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("a derived key can only encrypt, decrypt, sign and verify");
        }
        return new CallResult(
                action.right(),
                key.number(),
                algorithm.name() + (converges ? "-convergent" : ""),
                result,
                Optional.empty());
    }

    private boolean verifies(Use use, ClientKeyVersion key, byte[] signature) {
        try {
            keys.verify(use, key.open(use.session().access()), signature);
            return true;
        } catch (HsmException e) {
            if (e.fault() != Fault.SIGNATURE_INVALID && e.fault() != Fault.SIGNATURE_LEN_RANGE) {
                throw e;
            }
            return false;
        }
    }
}
