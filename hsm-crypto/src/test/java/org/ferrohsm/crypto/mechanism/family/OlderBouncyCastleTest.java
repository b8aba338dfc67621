// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.junit.jupiter.api.Test;

class OlderBouncyCastleTest {
    /** What Bouncy Castle 1.70 lacks of what the product uses. */
    private static final Pattern NEWER = Pattern.compile("org\\.bouncycastle\\..*"
            + "(MLKEM|MLDSA|SLHDSA|XWing|HSS|XMSS|EncapsulatedSecretExtractor|SecretWithEncapsulation).*");

    /** What is said about each mechanism: nothing if it is there. Runs among the older classes. */
    public static final class Ask implements Function<List<Long>, List<String>> {
        @Override
        public List<String> apply(List<Long> types) {
            MechanismTable table = Families.table(new Engines());
            return types.stream().map(type -> answer(table, type)).toList();
        }

        private static String answer(MechanismTable table, long type) {
            try {
                table.require(type);
                return "";
            } catch (HsmException e) {
                return String.valueOf(e.getMessage());
            }
        }
    }

    /** The classes of the product and of Bouncy Castle anew, without those that are newer. */
    private static final class Older extends ClassLoader {
        Older() {
            super(OlderBouncyCastleTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.ferrohsm.") && !name.startsWith("org.bouncycastle.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream code = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (code == null || NEWER.matcher(name).matches()) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = code.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void only_what_an_older_bouncy_castle_lacks_is_missing_beside_it() throws Exception {
        Function<List<Long>, List<String>> ask = (Function<List<Long>, List<String>>)
                new Older().loadClass(Ask.class.getName()).getConstructor().newInstance();
        List<String> answers = ask.apply(List.of(Ckm.CKM_ECDSA_SHA256, Ckm.CKM_AES_GCM, Ckm.CKM_ML_KEM));
        assertTrue(answers.get(0).isEmpty(), answers.get(0));
        assertTrue(answers.get(1).isEmpty(), answers.get(1));
        assertTrue(answers.get(2).contains("Bouncy Castle"), answers.get(2));
        assertFalse(new Ask().apply(List.of(0x7fffffffL)).get(0).contains("Bouncy Castle"));
    }
}
