// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.ferrohsm.interop.fixture.Attacker.uses;
import static org.ferrohsm.interop.fixture.VectorFields.attribute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.interop.fixture.Attacker;
import org.ferrohsm.interop.fixture.Calls;
import org.ferrohsm.interop.fixture.Home;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** C programs for other HSMs, which leave the IV of AES-GCM to the token (docs/use/programs.md). */
class LeftIvIT {
    private static final String GCM = Long.toString(Ckm.CKM_AES_GCM);
    private static final String DATA = "00112233445566778899aabbccddeeff";
    private static final String TAG = "00".repeat(16);

    @TempDir
    Path folder;

    private Calls program(String setting) {
        Home home = new Home(folder, setting);
        home.newToken("left");
        return Calls.start(home);
    }

    /** CK_GCM_PARAMS with an IV of so many zeros, which the program looks at afterwards. */
    private static String zeros(int length) {
        return "o" + length + ",n" + length + ",n" + 8 * length + ",b,n0,n128";
    }

    private static String given(String iv) {
        return "b" + iv + ",n" + iv.length() / 2 + ",n96,b,n0,n128";
    }

    private static String decrypted(Calls program, String key, String iv, String ciphertext) {
        program.call("init", "decrypt", GCM, given(iv), key);
        return program.call("single", "decrypt", "x" + ciphertext).text();
    }

    @Test
    void written_stands_in_the_place_of_the_zeros() {
        try (Calls program = program("gcm.iv = written")) {
            String key = new Attacker(program).aes(32, uses(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT));
            String iv = program.call("init", "encrypt", GCM, zeros(12), key).text();
            String ciphertext = program.call("single", "encrypt", "x" + DATA).text();
            assertEquals(DATA.length() + TAG.length(), ciphertext.length());
            assertEquals(DATA, decrypted(program, key, iv, ciphertext));
            assertNotEquals(
                    iv, program.call("init", "encrypt", GCM, zeros(12), key).text());
        }
    }

    @Test
    void a_wrapped_key_comes_back_with_the_iv_that_was_written() {
        try (Calls program = program("gcm.iv = written")) {
            Attacker user = new Attacker(program);
            String wrapping = user.aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP));
            String key = user.aes(16, uses(Cka.CKA_EXTRACTABLE, Cka.CKA_ENCRYPT));
            String[] wrapped =
                    program.call("wrap", GCM, zeros(12), wrapping, key).text().split(" ", -1);
            String again = user.text(
                    "unwrap",
                    Ckm.CKM_AES_GCM,
                    given(wrapped[1]),
                    wrapping,
                    "x" + wrapped[0],
                    attribute(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY),
                    attribute(Cka.CKA_KEY_TYPE, Ckk.CKK_AES),
                    attribute(Cka.CKA_ENCRYPT, true));
            String check = Long.toString(Cka.CKA_CHECK_VALUE);
            assertEquals(user.text("read", key, check), user.text("read", Attacker.handle(again), check));
        }
    }

    @Test
    void appended_stands_behind_the_tag() {
        try (Calls program = program("gcm.iv = appended")) {
            String key = new Attacker(program).aes(32, uses(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT));
            program.call("init", "encrypt", GCM, zeros(0), key);
            String all = program.call("single", "encrypt", "x" + DATA).text();
            int end = DATA.length() + TAG.length();
            assertEquals(end + 2 * 16, all.length());
            assertEquals(DATA, decrypted(program, key, all.substring(end), all.substring(0, end)));
        }
    }
}
