// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.Decapsulate;
import org.ferrohsm.core.admin.KeyAction.Decrypt;
import org.ferrohsm.core.admin.KeyAction.Derive;
import org.ferrohsm.core.admin.KeyAction.Encrypt;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.Sign;
import org.ferrohsm.core.admin.KeyAction.Unwrap;
import org.ferrohsm.core.admin.KeyAction.Verify;
import org.ferrohsm.core.admin.KeyAction.Wrap;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.attribute.DerSignature;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.mechanism.parameter.PssParameters;
import org.ferrohsm.core.named.KeyLookup;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.profile.StateRules;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.service.MessageService;
import org.ferrohsm.core.service.SharedSecrets;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.signing.FileSigner;
import org.ferrohsm.core.signing.LowS;
import org.ferrohsm.crypto.mechanism.Hash;
import org.ferrohsm.crypto.mechanism.family.PssSalts;
import org.ferrohsm.crypto.object.KeyState;
import org.jspecify.annotations.Nullable;

/** Carries out one call through the ordinary services, so the profile, the policy and the audit log apply as to any program. */
public final class KeyUses {
    private static final byte[] NOTHING = new byte[0];

    private final CryptoService crypto;
    private final FileSigner files;
    private final MessageService messages;
    private final NamedKeys named;
    private final KeyTransfers transfers;
    private final SharedSecrets secrets;
    private final GovernanceService governance;
    private final ClientKeyChanges changes;
    private final DerivedUses derived;

    public KeyUses(
            CryptoService crypto,
            FileSigner files,
            MessageService messages,
            NamedKeys named,
            GovernanceService governance,
            ClientKeyChanges changes,
            DerivedUses derived) {
        this.crypto = crypto;
        this.files = files;
        this.messages = messages;
        this.named = named;
        this.transfers = new KeyTransfers(named);
        this.secrets = new SharedSecrets(named.keys(), named.objects(), named.governance());
        this.governance = governance;
        this.changes = changes;
        this.derived = derived;
    }

    /** For a change, whether it may: only its effects tell. */
    boolean needsApproval(Session session, ClientKeyVersion key, KeyAction action) {
        if (FileCalls.covers(action)) {
            // What a module would be asked is known only when the call is made.
            return isGoverned(session) && !(explain(session, key, action) instanceof Decision.Allow);
        }
        return isGoverned(session)
                && action.right() != Right.SUSPEND
                && (action.isChange() || withModules(session, key, action) instanceof Decision.NeedsApproval);
    }

    /** Modules are asked beforehand only if their answer decides whether the call must be kept. */
    private Decision withModules(Session session, ClientKeyVersion key, KeyAction action) {
        Decision decision = explain(session, key, action);
        if (!(decision instanceof Decision.AsksModules asks)) {
            return decision;
        }
        return asks.mayAskForApproval()
                ? explain(
                        session,
                        key,
                        action,
                        Message.of(Algorithm.of(key.type(), action).input()))
                : asks.otherwise();
    }

    /** The emergency stop also holds back the results that a key has already made. */
    void requireUsable(Session session, ClientKeyVersion key) {
        requireUsable(session, key, "its results cannot be fetched again");
    }

    void requireUsable(Session session, ClientKeyVersion key, String consequence) {
        StateRules.requireEnabled(key.attributes());
        KeyState state = key.state(session, named.objects());
        if (!state.allowsExport()) {
            throw StateRules.refusal(state, "the key is " + state + ", so " + consequence);
        }
    }

    boolean isSuspended(Session session, ClientKeyVersion key) {
        return key.state(session, named.objects()) == KeyState.SUSPENDED;
    }

    boolean isGoverned(Session session) {
        return governance.activePolicy(session.access().token()).isPresent();
    }

    Decision explain(Session session, ClientKeyVersion key, KeyAction action) {
        return explain(session, key, action, null);
    }

    private Decision explain(Session session, ClientKeyVersion key, KeyAction action, @Nullable Message message) {
        Right operation = action.right();
        if (operation == Right.ROTATE) {
            return changes.explainRotation(session, governance, key);
        }
        Long mechanism = operation == Right.DESTROY
                ? null
                : Long.valueOf(Algorithm.of(key.type(), action).call().type());
        boolean choosesNonce = operation != Right.ENCRYPT || key.type() != KeyType.AES;
        return governance.explain(
                session,
                operation == Right.VERIFY
                        ? key.handleFor(operation, session.access()).orElse(key.handle())
                        : handle(session, key, operation),
                GovernedOperation.valueOf(operation.name()),
                mechanism,
                choosesNonce,
                message);
    }

    CallResult run(ClientCall caller, VersionedKey versionedKey, ClientKeyVersion key, KeyRequest request) {
        Session session = caller.session();
        KeyAction action = request.action();
        if (action.isChange()) {
            return changes.run(caller, versionedKey, key, action);
        }
        if (key.attributes().flag(Cka.CKA_ALWAYS_AUTHENTICATE)) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "the key needs a PIN for each use, and PINs are never sent over HTTP");
        }
        // The gate sees only the public key when that does the work.
        StateRules.requireEnabled(key.attributes());
        DerivedUses.requireContextCounts(versionedKey, key, request);
        if (FileCalls.covers(action)) {
            return FileCalls.run(files, caller, key, action);
        }
        Algorithm algorithm = salted(Algorithm.of(key.type(), action), key, action);
        if (action.right() != Right.VERIFY
                || key.handleFor(Right.VERIFY, session.access()).isPresent()) {
            return use(caller, key, handle(session, key, action.right()), algorithm, request);
        }
        long verifier = new KeyLookup(named, session).temporaryVerifier(key.open(session.access()));
        try {
            return use(caller, key, verifier, algorithm, request);
        } finally {
            session.access()
                    .dropSessionObject(Objects.requireNonNull(session.access().ref(verifier))
                            .id());
        }
    }

    private Algorithm salted(Algorithm algorithm, ClientKeyVersion key, KeyAction action) {
        if (!(algorithm.call().parameters() instanceof PssParameters pss) || pss.saltLength() != Scheme.AUTO_SALT) {
            return algorithm;
        }
        Hash hash = Hash.ofMechanism(pss.hash()).orElseThrow();
        int salt = action instanceof Verify verify
                ? PssSalts.in(
                        verify.signature(),
                        key.attributes(),
                        hash,
                        derived.keys().engines())
                : PssSalts.longest(key.attributes(), hash);
        return new Algorithm(
                algorithm.name(),
                new MechanismCall(algorithm.call().type(), new PssParameters(pss.hash(), pss.mgf(), salt)),
                algorithm.input());
    }

    private static long handle(Session session, ClientKeyVersion key, Right operation) {
        return key.handleFor(operation, session.access())
                .orElseThrow(() -> Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                        "the token does not have this key's public key: fetch it and " + operation + " locally"));
    }

    private CallResult use(
            ClientCall caller, ClientKeyVersion key, long handle, Algorithm algorithm, KeyRequest request) {
        KeyAction action = request.action();
        if (key.derivation() != Derivation.NONE && !(action instanceof Wrap || action instanceof Unwrap)) {
            return derived.run(caller.session(), key, handle, algorithm, request);
        }
        return new CallResult(
                action.right(),
                key.number(),
                algorithm.name(),
                output(caller, key, handle, algorithm, action),
                Optional.empty());
    }

    private byte[] output(ClientCall caller, ClientKeyVersion key, long handle, Algorithm algorithm, KeyAction action) {
        Session session = caller.session();
        int width = key.type().ecdsaWidth();
        if (action instanceof Sign sign) {
            crypto.signInit(session, algorithm.call(), handle);
            byte[] signature =
                    crypto.sign(session, algorithm.input(), Output.UNLIMITED).require();
            byte[] halves = key.type() == KeyType.SECP256K1 ? LowS.of(signature) : signature;
            return sign.scheme().der() && width > 0 ? DerSignature.toDer(halves) : halves;
        } else if (action instanceof Verify verify) {
            byte[] signature = verify.scheme().der() && width > 0
                    ? DerSignature.toHalves(verify.signature(), width).orElse(NOTHING)
                    : verify.signature();
            return new byte[] {(byte) (verifies(session, handle, algorithm, signature) ? 1 : 0)};
        } else if (action instanceof Encrypt encrypt) {
            return encrypt(session, handle, algorithm, encrypt.associatedData());
        } else if (action instanceof Decrypt) {
            crypto.decryptInit(session, algorithm.call(), handle);
            return crypto.decrypt(session, algorithm.input(), Output.UNLIMITED).require();
        } else if (action instanceof Wrap wrap) {
            return transfers.wrap(caller, handle, algorithm, wrap);
        } else if (action instanceof Unwrap unwrap) {
            transfers.unwrap(caller, handle, algorithm, unwrap);
            return NOTHING;
        } else if (action instanceof Derive) {
            return secrets.derive(session, algorithm.agreement(key), handle);
        } else if (action instanceof Decapsulate) {
            return secrets.decapsulate(session, algorithm.call(), handle, algorithm.input());
        }
        throw new IllegalStateException(action.getClass() + " is no use of a key");
    }

    private boolean verifies(Session session, long key, Algorithm algorithm, byte[] signature) {
        crypto.verifyInit(session, algorithm.call(), key);
        try {
            crypto.verify(session, algorithm.input(), signature);
            return true;
        } catch (HsmException e) {
            if (e.fault() != Fault.SIGNATURE_INVALID && e.fault() != Fault.SIGNATURE_LEN_RANGE) {
                throw e;
            }
            return false;
        }
    }

    /** With GCM, the token makes the nonce, which comes first in the result. */
    byte[] encrypt(Session session, long key, Algorithm algorithm, byte[] associated) {
        if (algorithm.call().type() != Ckm.CKM_AES_GCM) {
            crypto.encryptInit(session, algorithm.call(), key);
            return crypto.encrypt(session, algorithm.input(), Output.UNLIMITED).require();
        }
        messages.encryptInit(session, algorithm.call(), key);
        MessageOutcome sealed = messages.whole(
                session,
                OperationKind.MESSAGE_ENCRYPT,
                Algorithm.randomNonce(),
                associated,
                algorithm.input(),
                Output.UNLIMITED);
        messages.finish(session, OperationKind.MESSAGE_ENCRYPT);
        return Algorithm.join(
                Objects.requireNonNull(sealed.nonce()),
                sealed.output().require(),
                Objects.requireNonNull(sealed.tag()));
    }
}
