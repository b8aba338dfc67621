// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Random;

/** Calls every native method with good, random and wrongly sized arguments, for the sanitizers and -Xcheck:jni to watch. */
final class Calls {
    private static final Random RANDOM = new Random(100);

    private Calls() {}

    public static void main(String[] arguments) throws Exception {
        NativeEngine engine = NativeEngine.load();
        for (MlKemEngine.Parameters set : MlKemEngine.Parameters.values()) {
            EncodedPair pair = engine.generate(set, bytes(64));
            MlKemEngine.Encapsulated made = engine.encapsulate(set, pair.publicKey(), bytes(32));
            check(Arrays.equals(made.secret(), engine.decapsulate(set, pair.privateKey(), made.ciphertext())), set);
            engine.decapsulate(set, pair.privateKey(), bytes(set.ciphertextLength));
            vary("mlKemGenerate", set.number, 64, set.privateLength, set.publicLength);
            vary("mlKemEncapsulate", set.number, set.publicLength, 32, 32, set.ciphertextLength);
            vary("mlKemDecapsulate", set.number, set.privateLength, set.ciphertextLength, 32);
        }
        for (MlDsaEngine.Parameters set : MlDsaEngine.Parameters.values()) {
            EncodedPair pair = engine.generate(set, bytes(32));
            byte[] mu = bytes(64);
            check(engine.verify(set, pair.publicKey(), mu, engine.sign(set, pair.privateKey(), mu, bytes(32))), set);
            vary("mlDsaGenerate", set.number, 32, set.privateLength, set.publicLength);
            vary("mlDsaSign", set.number, set.privateLength, 64, 32, set.signatureLength);
            vary("mlDsaVerify", set.number, set.publicLength, 64, set.signatureLength);
        }
        for (SlhDsaEngine.Parameters set : SlhDsaEngine.Parameters.values()) {
            vary("slhDsaVerify", set.standardName, 2 * set.n, -2, -1000, set.signatureLength);
            // The other sets run the same code for longer.
            if (set.standardName.endsWith("f")) {
                EncodedPair pair = engine.generate(set, bytes(3 * set.n));
                byte[] none = new byte[0];
                byte[] signature = engine.sign(set, pair.privateKey(), none, none, bytes(set.n));
                check(engine.verify(set, pair.publicKey(), none, none, signature), set);
            }
        }
        vary("slhDsaGenerate", "SLH-DSA-SHA2-128f", 48, 64);
        vary("slhDsaSign", "SLH-DSA-SHA2-128f", 64, -2, -1000, 16, 17088);
    }

    /** Arrays of these lengths are taken, and any other length, null or an unknown set is refused. A negative length is a free one. */
    private static void vary(String name, Object set, int... lengths) throws ReflectiveOperationException {
        Object[] good = new Object[lengths.length + 1];
        good[0] = set;
        for (int i = 0; i < lengths.length; i++) {
            good[i + 1] = bytes(Math.abs(lengths[i]));
        }
        check(!isRefused(name, good, 0, set), name + " of " + set);
        for (Object unknown : set instanceof String ? new Object[] {"", "SLH-DSA", null} : new Object[] {-1, 0}) {
            check(isRefused(name, good, 0, unknown), name + " of " + unknown);
        }
        for (int i = 0; i < lengths.length; i++) {
            check(isRefused(name, good, i + 1, null), name + " with null");
            for (int wrong : lengths[i] < 0 ? new int[0] : new int[] {0, lengths[i] - 1, lengths[i] + 1}) {
                check(isRefused(name, good, i + 1, bytes(wrong)), name + " with " + wrong + " bytes");
            }
        }
    }

    private static boolean isRefused(String name, Object[] good, int at, Object instead)
            throws ReflectiveOperationException {
        Object[] arguments = good.clone();
        arguments[at] = instead;
        Method method = Arrays.stream(NativeEngine.class.getDeclaredMethods())
                .filter(one -> one.getName().equals(name))
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        try {
            method.invoke(null, arguments);
            return false;
        } catch (InvocationTargetException e) {
            check(e.getCause() instanceof IllegalArgumentException, e.getCause());
            return true;
        }
    }

    static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    static void check(boolean holds, Object what) {
        if (!holds) {
            throw new AssertionError(what);
        }
    }
}
