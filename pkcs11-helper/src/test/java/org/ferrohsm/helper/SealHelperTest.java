// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The program, started by its launcher, with the real SoftHSM2. */
@Tag("slow")
class SealHelperTest {
    private static final byte[] KEY = "a key that the test also knows..".getBytes(UTF_8);
    private static final byte[] IV = "twelve bytes".getBytes(UTF_8);
    private static final byte[] DATA = "the key of the seal".getBytes(UTF_8);
    private static final String SETUP = """
            mkdir tokens
            echo "directories.tokendir = $PWD/tokens" >conf
            softhsm2-util --init-token --free --label root --so-pin 4321 --pin 1234
            p11="pkcs11-tool --module $SOFTHSM --login --pin 1234"
            for label in seal twice twice "$(printf 'cl\\351')"; do
                $p11 --write-object key --type secrkey --key-type AES:32 --label "$label"
            done
            $p11 --keygen --key-type AES:32 --label loose --extractable
            echo 1234 >pin
            echo 9999 >wrong
            printf '\\357\\273\\2771234\\r\\nmore' >notepad
            : >empty
            echo 'int other;' | gcc -shared -x c -o other.so -
            gcc -shared -fPIC -x c -o crashing.so - <<END
            #include <stdio.h>
            int C_GetFunctionList(void) { puts("chatter"); fflush(stdout); return *(volatile int *) 0; }
            END
            """;

    @TempDir
    static Path folder;

    private static HelperPrograms programs;

    private record Run(int status, byte[] output, String errors) {}

    @BeforeAll
    static void makeToken() throws Exception {
        programs = new HelperPrograms(folder.resolve("Jörg's tree"));
        Files.write(folder.resolve("key"), KEY);
        Run setup = shell(SETUP, new byte[0]);
        assertEquals(0, setup.status(), setup.errors());
    }

    @AfterAll
    static void removePrograms() {
        programs.close();
    }

    @Test
    void a_seal_is_the_iv_and_plain_aes_gcm_and_opens_only_in_its_context() throws Exception {
        Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
        gcm.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(KEY, "AES"), new GCMParameterSpec(128, IV));
        gcm.updateAAD("@the context".getBytes(UTF_8));
        byte[] sealed = afterIv(gcm.doFinal(DATA));
        assertAnswers(sealed, seal("encrypt $SOFTHSM root seal pin '@the context'", afterIv(DATA)));
        assertAnswers(DATA, seal("decrypt $SOFTHSM root seal notepad '@the context'", sealed));
        assertFails("C_Decrypt returned 0x", seal("decrypt $SOFTHSM root seal pin another", sealed));
    }

    @Test
    void a_label_that_is_not_utf8_finds_its_key() throws Exception {
        Run run = seal("encrypt $SOFTHSM root \"$(printf 'cl\\351')\" pin ''", afterIv(DATA));
        assertEquals(0, run.status(), run.errors());
    }

    @Test
    void a_set_group_id_caller_can_use_a_java_outside_the_folders_of_the_system() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can change its real group");
        Run run = shell("""
                mkdir -p jdk/bin jdk/lib
                trap 'rm -r jdk' EXIT
                cp "$FERROHSM_JAVA_HOME/bin/java" jdk/bin
                ln -s "$FERROHSM_JAVA_HOME"/lib/* jdk/lib
                export FERROHSM_JAVA_HOME="$PWD/jdk"
                setpriv --rgid=65534 --keep-groups "$0" encrypt $SOFTHSM root seal pin c
                """, afterIv(DATA));
        assertEquals(0, run.status(), run.errors());
        assertEquals(IV.length + DATA.length + 16, run.output().length);
    }

    @Test
    void a_wrong_pin_has_an_exit_status_of_its_own() throws Exception {
        assertEquals(
                3, seal("encrypt $SOFTHSM root seal wrong c", afterIv(DATA)).status());
    }

    @ParameterizedTest
    @CsvSource({
        "./none.so root seal pin, ./none.so: cannot open shared object file",
        "./other.so root seal pin, the module is not a PKCS#11 library",
        "*tree/lib/native/libferrohsm-pkcs11.so root seal pin, this is FerroHSM's own library",
        "$SOFTHSM roo seal pin, no token has this label",
        "$SOFTHSM root seal empty, the pin-file is empty or cannot be read",
        "$SOFTHSM root loose pin, no AES key has this label",
        "$SOFTHSM root twice pin, several keys have this label"
    })
    void a_failure_names_its_cause(String arguments, String cause) throws Exception {
        assertFails(cause, seal("encrypt " + arguments + " c", afterIv(DATA)));
    }

    @Test
    void a_module_that_prints_and_crashes_leaves_neither_an_answer_nor_a_report() throws Exception {
        Run run = seal("encrypt ./crashing.so root seal pin c", afterIv(DATA));
        assertNotEquals(0, run.status());
        assertTrue(run.errors().contains("chatter"), run.errors());
        assertArrayEquals(new byte[0], run.output());
        try (Stream<Path> files = Files.list(folder)) {
            assertFalse(files.anyMatch(file -> file.getFileName().toString().matches("(hs_err|core).*")));
        }
    }

    private static void assertAnswers(byte[] expected, Run run) {
        assertEquals("", run.errors());
        assertArrayEquals(expected, run.output());
        assertEquals(0, run.status());
    }

    private static void assertFails(String cause, Run run) {
        assertTrue(run.errors().contains("\nERROR: " + cause), run.errors());
        assertEquals(1, run.status());
    }

    private static byte[] afterIv(byte[] data) {
        return ByteBuffer.allocate(IV.length + data.length).put(IV).put(data).array();
    }

    private static Run seal(String arguments, byte[] input) throws IOException, InterruptedException {
        return shell("exec \"$0\" " + arguments, input);
    }

    /** Without a locale, and with options for Java that would stop it. */
    private static Run shell(String script, byte[] input) throws IOException, InterruptedException {
        Path errors = folder.resolve("errors");
        ProcessBuilder command = new ProcessBuilder(
                        "timeout",
                        "120",
                        "sh",
                        "-ec",
                        script,
                        programs.program("ferrohsm-seal-pkcs11").toString())
                .directory(folder.toFile())
                .redirectError(errors.toFile());
        command.environment().keySet().retainAll(Set.of("PATH"));
        command.environment().put("FERROHSM_JAVA_HOME", System.getProperty("java.home"));
        command.environment().put("JAVA_TOOL_OPTIONS", "-javaagent:none.jar");
        command.environment().put("SOFTHSM", "/usr/lib/softhsm/libsofthsm2.so");
        command.environment().put("SOFTHSM2_CONF", folder.resolve("conf").toString());
        Process process = command.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input);
        }
        byte[] output = process.getInputStream().readAllBytes();
        return new Run(process.waitFor(), output, new String(Files.readAllBytes(errors), UTF_8));
    }
}
