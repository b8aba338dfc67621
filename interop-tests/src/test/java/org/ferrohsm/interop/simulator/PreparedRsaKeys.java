// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static org.ferrohsm.interop.walk.Node.unchecked;

import java.lang.reflect.Field;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyPairGeneratorSpi;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.crypto.engine.Engines;
import org.jspecify.annotations.Nullable;

/**
 * Gives a world's nodes RSA keys that earlier worlds have had, since generating them would take over a quarter of the time. One world gets
 * no key twice.
 */
final class PreparedRsaKeys extends Provider {
    private static final long serialVersionUID = 1L;
    private static final Engines REAL = new Engines();

    /** The keys of all worlds, by their size and exponent. */
    private static final Map<String, List<KeyPair>> MADE = new HashMap<>();

    private final transient Map<String, Integer> taken = new HashMap<>();

    PreparedRsaKeys() {
        super("PreparedRsaKeys", "1", "");
        putService(new Service(this, "KeyPairGenerator", "RSA", Generator.class.getName(), List.of(), Map.of()) {
            @Override
            public Object newInstance(@Nullable Object unused) {
                return new Generator();
            }
        });
    }

    /** Makes this the engines' choice. That takes reflection, because the product should have no way to known keys. */
    @SuppressWarnings("unchecked")
    void installIn(Engines engines) {
        ((Map<String, Provider>) field(field(engines, "generators"), "chosen")).put("RSA", this);
    }

    private static Object field(Object owner, String name) {
        return unchecked(() -> {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        });
    }

    private final class Generator extends KeyPairGeneratorSpi {
        private RSAKeyGenParameterSpec spec = new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4);

        @Override
        public void initialize(int bits, SecureRandom random) {
            spec = new RSAKeyGenParameterSpec(bits, RSAKeyGenParameterSpec.F4);
        }

        @Override
        public void initialize(AlgorithmParameterSpec given, SecureRandom random) {
            spec = (RSAKeyGenParameterSpec) given;
        }

        @Override
        public KeyPair generateKeyPair() {
            String kind = spec.getKeysize() + " " + spec.getPublicExponent();
            List<KeyPair> made = MADE.computeIfAbsent(kind, absent -> new ArrayList<>());
            int count = taken.merge(kind, 1, Integer::sum);
            if (made.size() < count) {
                made.add(unchecked(() -> {
                    KeyPairGenerator real = REAL.keyPairGenerator("RSA");
                    real.initialize(spec);
                    return real.generateKeyPair();
                }));
            }
            return made.get(count - 1);
        }
    }
}
