// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.Provider;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.ChildJvm;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.jca.key.ObjectAttributes;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.token.Token;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JDK's own tools, with only the module that a local store needs. */
@Tag("slow")
class ToolsTest {

    @TempDir
    Path folder;

    private TestToken token;

    @BeforeEach
    void makeToken() throws Exception {
        token = TestToken.in(folder);
    }

    @ParameterizedTest
    @CsvSource({"RSA, -keysize, 2048", "EC, -groupname, secp256r1", "Ed25519, -sigalg, Ed25519"})
    void keytool_generates_in_the_token_and_jarsigner_signs_with_the_key(String algorithm, String option, String value)
            throws Exception {
        generate(algorithm, option, value);
        assertTrue(assertOk(keytool("-certreq", "-alias", "signer")).contains("BEGIN NEW CERTIFICATE REQUEST"));
        Files.writeString(folder.resolve("content"), "what is in the jar");
        assertOk(TestProcess.run(folder, List.of(TestProcess.jdk("jar"), "cf", "a.jar", "content")));
        List<String> command = tool("jarsigner");
        command.addAll(List.of("a.jar", "signer"));
        assertTrue(assertOk(TestProcess.run(folder, command)).contains("jar signed."));
        assertTrue(assertOk(TestProcess.run(
                        folder, List.of(TestProcess.jdk("jarsigner"), "-J-XX:TieredStopAtLevel=1", "-verify", "a.jar")))
                .contains("jar verified."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ML-DSA-65", "SLH-DSA-SHA2-128F"})
    void keytool_generates_keys_that_jarsigner_does_not_know(String algorithm) throws Exception {
        generate(algorithm, "-sigalg", algorithm);
        assertTrue(assertOk(keytool("-certreq", "-alias", "signer", "-sigalg", algorithm))
                .contains("BEGIN NEW CERTIFICATE REQUEST"));
        assertTrue(assertOk(keytool("-list", "-v")).contains("Signature algorithm name: " + algorithm));
    }

    private void generate(String algorithm, String option, String value) throws Exception {
        assertOk(keytool(
                "-genkeypair",
                "-alias",
                "signer",
                "-keyalg",
                algorithm,
                option,
                value,
                "-dname",
                "CN=signer",
                "-keypass",
                TestToken.PIN,
                "-providerName",
                "FerroHSM"));
        assertTrue(assertOk(keytool("-list")).contains("signer, "));
        assertTrue(assertOk(keytool("-exportcert", "-rfc", "-alias", "signer")).contains("BEGIN CERTIFICATE"));
        assertTrue(local("signer"), "generated in the token");
    }

    @Test
    void keytool_without_the_provider_s_name_imports_a_software_key() throws Exception {
        assertOk(keytool("-genkeypair", "-alias", "x", "-keyalg", "RSA", "-keysize", "2048", "-dname", "CN=x"));
        assertFalse(local("x"), "made in software and imported");
    }

    @Test
    void keytool_manages_secret_keys_and_certificates() throws Exception {
        assertOk(
                keytool("-genseckey", "-alias", "s", "-keyalg", "AES", "-keysize", "256", "-providerName", "FerroHSM"));
        assertTrue(assertOk(keytool("-list")).contains("SecretKeyEntry"));
        assertOk(keytool("-changealias", "-alias", "s", "-destalias", "t"));
        assertOk(keytool("-delete", "-alias", "t"));
        assertTrue(assertOk(keytool("-list")).contains("contains 0 entries"));
    }

    @Test
    void keytool_cannot_change_a_password_and_says_what_can() throws Exception {
        TestToken.keyStore(token.provider()).setKeyEntry("s", new SecretKeySpec(new byte[32], "AES"), null, null);
        for (TestProcess.Result result : List.of(
                keytool("-storepasswd", "-new", "11223344"),
                keytool("-keypasswd", "-alias", "s", "-new", "11223344"))) {
            assertEquals(1, result.status());
            assertTrue(result.output().contains("ferrohsm token set-pin"), result.output());
        }
    }

    @Test
    void another_password_is_refused_only_if_it_is_all_that_there_is_to_store() throws Exception {
        char[] other = "changeit".toCharArray();
        KeyStore keys = KeyStore.getInstance("FERROHSM", token.provider());
        keys.load(null, TestToken.PIN.toCharArray());
        keys.setKeyEntry("s", new SecretKeySpec(new byte[32], "AES"), null, null);
        keys.deleteEntry("s");
        keys.store(null, other);
        keys.load(null, TestToken.PIN.toCharArray());
        assertEquals(0, keys.size());
        assertThrows(IOException.class, () -> keys.store(null, other));
    }

    @Test
    void keytool_says_that_the_pin_is_wrong() throws Exception {
        List<String> command = tool("keytool");
        command.set(command.indexOf(TestToken.PIN), "999999");
        command.add("-list");
        TestProcess.Result result = TestProcess.run(folder, command);
        assertEquals(1, result.status());
        assertTrue(result.output().contains("PIN_INCORRECT"), result.output());
    }

    @Test
    void a_tool_without_the_module_of_sql_is_told_how_to_have_it() throws Exception {
        List<String> command = tool("keytool");
        command.remove("-J--add-modules=java.sql");
        command.add("-list");
        TestProcess.Result result = TestProcess.run(folder, command);
        assertFalse(result.status() == 0);
        assertTrue(result.output().contains("-J--add-modules=java.sql"), result.output());
    }

    /** CKA_LOCAL of the key under an alias, which says whether the token itself made it. */
    private boolean local(String alias) throws Exception {
        Provider provider = token.provider();
        KeyStore store = TestToken.keyStore(provider);
        OpaqueKey key = assertInstanceOf(OpaqueKey.class, store.getKey(alias, null));
        Token opened = key.reference().token();
        return opened.call(session -> key.reference()
                .with(
                        session,
                        handle -> ObjectAttributes.read(session, handle, Cka.CKA_LOCAL)
                                .flag(Cka.CKA_LOCAL)));
    }

    private TestProcess.Result keytool(String... arguments) throws Exception {
        List<String> command = tool("keytool");
        command.addAll(1, Arrays.asList(arguments));
        return TestProcess.run(folder, command);
    }

    private List<String> tool(String name) {
        List<String> command = new ArrayList<>(List.of(TestProcess.jdk(name)));
        ChildJvm.options().forEach(option -> command.add("-J" + option));
        command.addAll(List.of(
                "-J--add-modules=java.sql",
                "-keystore",
                "NONE",
                "-storetype",
                "FERROHSM",
                "-providerClass",
                "org.ferrohsm.jca.FerroHsmProvider",
                "-providerArg",
                token.configFile().toString(),
                "-storepass",
                TestToken.PIN));
        return command;
    }

    private static String assertOk(TestProcess.Result result) {
        assertEquals(0, result.status(), result.output());
        return result.output();
    }
}
