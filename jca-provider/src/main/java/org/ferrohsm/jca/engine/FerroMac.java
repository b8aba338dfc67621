// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.ProviderException;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.MacSpi;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.jca.key.ObjectReference;
import org.ferrohsm.jca.key.OpaqueSecretKey;
import org.ferrohsm.jca.key.Platform;
import org.ferrohsm.jca.spec.KeyUsage;
import org.ferrohsm.jca.token.Faults;
import org.jspecify.annotations.Nullable;

/**
 * MACs by keys of the token. A key of others is refused, so that the JCA's selection moves on; only where it no longer can,
 * because the caller asked for the length first (as JSSE does on 17 for its traffic secrets), another provider does the
 * work.
 */
public final class FerroMac extends MacSpi {

    private final MacAlgorithm algorithm;

    private final MechanismCall call;
    private final Message message = new Message(OperationKind.SIGN);
    private @Nullable ObjectReference key;
    private @Nullable Mac others;
    private boolean selected;

    public FerroMac(MacAlgorithm algorithm) {
        this.algorithm = algorithm;
        this.call = MechanismCall.of(algorithm.mechanism());
    }

    @Override
    protected int engineGetMacLength() {
        selected = true;
        return algorithm.length();
    }

    @Override
    protected void engineInit(Key given, @Nullable AlgorithmParameterSpec parameters)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        if (parameters != null) {
            throw new InvalidAlgorithmParameterException("the MAC has no parameters");
        }
        others = null;
        if (!(given instanceof OpaqueSecretKey secret)) {
            others = ofOthers(given);
            return;
        }
        if (!algorithm.keyTypes().contains(secret.keyType())) {
            throw new InvalidKeyException("this MAC cannot use " + secret.getAlgorithm() + " keys");
        }
        secret.require(KeyUsage.SIGN);
        message.reset();
        key = secret.reference();
    }

    @Override
    protected void engineUpdate(byte input) {
        engineUpdate(new byte[] {input}, 0, 1);
    }

    @Override
    protected void engineUpdate(byte[] input, int offset, int length) {
        if (others != null) {
            others.update(input, offset, length);
            return;
        }
        ObjectReference current = initialised();
        Faults.plain(() -> {
            message.update(
                    current.token(), session -> start(current, session), Session::signUpdate, input, offset, length);
            return true;
        });
    }

    @Override
    protected byte[] engineDoFinal() {
        if (others != null) {
            return others.doFinal();
        }
        ObjectReference current = initialised();
        return Faults.plain(() ->
                message.finish(current.token(), session -> start(current, session), Session::sign, Session::signFinal));
    }

    @Override
    protected void engineReset() {
        if (others != null) {
            others.reset();
        }
        message.reset();
    }

    private Mac ofOthers(Key given) throws InvalidKeyException {
        // Unless this provider comes first, the caller has asked for it by name.
        Optional<Provider> other = selected && Platform.comesFirst("Mac", algorithm.name())
                ? Platform.others("Mac", algorithm.name())
                : Optional.empty();
        if (other.isEmpty()) {
            throw new InvalidKeyException("not a FerroHSM key; import it, or use another provider");
        }
        Mac mac = open(algorithm.name(), other.get());
        mac.init(given);
        return mac;
    }

    private static Mac open(String name, Provider provider) {
        try {
            return Mac.getInstance(name, provider);
        } catch (NoSuchAlgorithmException e) {
            throw new ProviderException(provider.getName() + " no longer has " + name, e);
        }
    }

    private void start(ObjectReference current, Session session) {
        current.with(session, handle -> {
            session.signInit(call, handle);
            return true;
        });
    }

    private ObjectReference initialised() {
        if (key == null) {
            throw new IllegalStateException("the MAC is not initialised");
        }
        return key;
    }
}
