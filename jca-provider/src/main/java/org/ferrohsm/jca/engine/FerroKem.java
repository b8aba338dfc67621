// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.DecapsulateException;
import javax.crypto.KEM;
import javax.crypto.KEMSpi;
import javax.crypto.SecretKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.jca.key.KeyMaker;
import org.ferrohsm.jca.key.ParameterSet;
import org.ferrohsm.jca.spec.EncapsulatedKey;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.TokenSource;
import org.jspecify.annotations.Nullable;

/** ML-KEM as the platform's service, on platforms that have it: nothing but its row in the table refers to this class. */
public final class FerroKem implements KEMSpi {
    private final @Nullable ParameterSet fixed;
    private final TokenSource source;

    /** {@code fixed}: the set that the algorithm's name says, or null if the key says it. */
    public FerroKem(@Nullable ParameterSet fixed, TokenSource source) {
        this.fixed = fixed;
        this.source = source;
    }

    /** The random numbers are the token's own. */
    @Override
    public EncapsulatorSpi engineNewEncapsulator(
            @Nullable PublicKey key, @Nullable AlgorithmParameterSpec spec, @Nullable SecureRandom random)
            throws InvalidAlgorithmParameterException, InvalidKeyException {
        requireNone(spec);
        return new Encapsulator(KemKey.of(key, fixed, source));
    }

    @Override
    public DecapsulatorSpi engineNewDecapsulator(@Nullable PrivateKey key, @Nullable AlgorithmParameterSpec spec)
            throws InvalidAlgorithmParameterException, InvalidKeyException {
        requireNone(spec);
        return new Decapsulator(KemKey.of(key, fixed));
    }

    private static void requireNone(@Nullable AlgorithmParameterSpec spec) throws InvalidAlgorithmParameterException {
        if (spec != null) {
            throw new InvalidAlgorithmParameterException("ML-KEM has no parameters");
        }
    }

    private static SecretForm form(int from, int to, String algorithm) {
        return SecretForm.of(KeyMaker.sessionKey(), algorithm, from, to);
    }

    private record Encapsulator(KemKey key) implements EncapsulatorSpi {
        @Override
        public KEM.Encapsulated engineEncapsulate(int from, int to, String algorithm) {
            EncapsulatedKey made = Faults.plain(() -> key.encapsulate(form(from, to, algorithm)));
            return new KEM.Encapsulated(made, made.encapsulation(), null);
        }

        @Override
        public int engineSecretSize() {
            return KemKey.SECRET_SIZE;
        }

        @Override
        public int engineEncapsulationSize() {
            return key.encapsulationSize();
        }
    }

    private record Decapsulator(KemKey key) implements DecapsulatorSpi {
        @Override
        public SecretKey engineDecapsulate(byte[] encapsulation, int from, int to, String algorithm)
                throws DecapsulateException {
            try {
                return key.decapsulate(encapsulation, form(from, to, algorithm));
            } catch (HsmException e) {
                if (e.fault() == Fault.WRAPPED_KEY_LEN_RANGE) {
                    throw new DecapsulateException("the encapsulation has the wrong length for this key", e);
                }
                throw Faults.unchecked(e);
            }
        }

        @Override
        public int engineSecretSize() {
            return KemKey.SECRET_SIZE;
        }

        @Override
        public int engineEncapsulationSize() {
            return key.encapsulationSize();
        }
    }
}
