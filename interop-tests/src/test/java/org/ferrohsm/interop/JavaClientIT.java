// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.ferrohsm.core.fault.FaultAssertions.assertCausedBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Set;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.interop.fixture.Daemon;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.JavaUser;
import org.ferrohsm.interop.fixture.Traces;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java programs whose tokens a daemon has. What they do there besides, the provider's own tests do once more. */
class JavaClientIT {
    @TempDir
    Path folder;

    private Home home;

    @BeforeEach
    void makeToken() {
        home = new Home(folder);
        home.newToken("served");
    }

    private Provider provider() {
        return new FerroHsmProvider().configure("mode = daemon\ndaemon.socket = " + home.socket());
    }

    private static KeyStore logIn(Provider provider) throws Exception {
        KeyStore token = KeyStore.getInstance("FERROHSM", provider);
        token.load(null, Home.PIN.toCharArray());
        return token;
    }

    /** Changes the PIN in this JVM. */
    private void newPin(String pin) {
        try (HsmRuntime hsm = home.runtime()) {
            Application application = hsm.newApplication("the test");
            Session session = hsm.sessions()
                    .open(application, hsm.slots().slotIds(true)[0], Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
            hsm.sessions().setPin(session, Home.pin(Home.PIN), Home.pin(pin));
        }
    }

    private static KeyPair pair(Provider provider, FerroKeySpec spec) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(spec);
        return generator.generateKeyPair();
    }

    private static boolean signs(Provider provider, KeyPair pair) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA", provider);
        signature.initSign(pair.getPrivate());
        signature.update((byte) 1);
        Signature verifier = Signature.getInstance("SHA256withECDSA", "SunEC");
        verifier.initVerify(pair.getPublic());
        verifier.update((byte) 1);
        return verifier.verify(signature.sign());
    }

    @Test
    void a_key_held_before_signs_after_the_daemon_was_killed_and_started_again() throws Exception {
        Daemon first = home.daemon();
        Provider provider = provider();
        logIn(provider);
        KeyPair lasting = pair(provider, FerroKeySpec.builder().label("stays").build());
        KeyPair ofSession = pair(provider, FerroKeySpec.builder().session().build());
        assertTrue(signs(provider, lasting));
        assertTrue(signs(provider, ofSession));
        first.kill();
        assertThrows(ProviderException.class, () -> signs(provider, lasting));
        try (Daemon second = home.daemon()) {
            assertTrue(signs(provider, lasting), second::toString);
            GeneralSecurityException gone =
                    assertThrows(GeneralSecurityException.class, () -> signs(provider, ofSession));
            assertTrue(String.valueOf(gone.getMessage()).contains("session key"), gone::toString);
        }
    }

    @Test
    void a_pin_that_is_not_the_same_any_more_after_a_restart_is_tried_once() throws Exception {
        Daemon first = home.daemon();
        Provider provider = provider();
        logIn(provider);
        KeyPair pair = pair(provider, FerroKeySpec.builder().label("stays").build());
        first.terminate();
        newPin("another-1234");
        try (Daemon second = home.daemon()) {
            assertCausedBy(SignatureException.class, Fault.PIN_INCORRECT, () -> signs(provider, pair));
            for (int i = 1; i < 20; i++) {
                assertCausedBy(SignatureException.class, Fault.KEY_HANDLE_INVALID, () -> signs(provider, pair));
            }
            KeyStore again = KeyStore.getInstance("FERROHSM", provider);
            again.load(null, "another-1234".toCharArray());
            assertTrue(signs(provider, pair), second::toString);
        }
    }

    @Test
    void a_logout_is_not_undone_by_a_restart() throws Exception {
        Daemon first = home.daemon();
        FerroHsmProvider provider = (FerroHsmProvider) provider();
        logIn(provider);
        KeyPair pair = pair(provider, FerroKeySpec.builder().label("stays").build());
        provider.logout();
        first.terminate();
        try (Daemon second = home.daemon()) {
            assertCausedBy(SignatureException.class, Fault.KEY_HANDLE_INVALID, () -> signs(provider, pair));
            assertTrue(second.pid() > 0);
        }
    }

    @Test
    void a_thread_that_is_interrupted_signs_and_stays_interrupted() throws Exception {
        try (Daemon daemon = home.daemon()) {
            assertTrue(daemon.pid() > 0);
            Provider provider = provider();
            logIn(provider);
            KeyPair pair = pair(provider, FerroKeySpec.builder().session().build());
            Thread.currentThread().interrupt();
            boolean signed = signs(provider, pair);
            assertTrue(Thread.interrupted(), "the interruption is the caller's to see");
            assertTrue(signed);
            assertTrue(signs(provider, pair), "the session key is there: no connection was lost");
        }
    }

    @Test
    void keytool_needs_no_module_of_the_store() throws Exception {
        try (Daemon daemon = home.daemon()) {
            assertTrue(daemon.pid() > 0);
            Provider provider = provider();
            logIn(provider);
            pair(provider, FerroKeySpec.builder().label("listed").build());
            String keytool =
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
            Path jar = home.product().root().resolve("lib/java/ferrohsm-jca.jar");
            home.run(
                            keytool,
                            "-J-cp",
                            "-J" + jar,
                            "-list",
                            "-keystore",
                            "NONE",
                            "-storetype",
                            "FERROHSM",
                            "-providerClass",
                            "org.ferrohsm.jca.FerroHsmProvider",
                            "-storepass",
                            Home.PIN)
                    .succeeded()
                    .says("listed, ");
        }
    }

    @Test
    void no_key_is_in_the_memory_of_a_java_program_that_a_daemon_serves() throws Exception {
        KeyPairGenerator rsaPairs = KeyPairGenerator.getInstance("RSA");
        rsaPairs.initialize(2048);
        PrivateKey rsa = rsaPairs.generateKeyPair().getPrivate();
        byte[] aes = new byte[32];
        new SecureRandom().nextBytes(aes);
        Traces traces = new Traces()
                .bytes("the AES key", aes)
                .number("RSA's p", ((RSAPrivateCrtKey) rsa).getPrimeP())
                .number("RSA's d", ((RSAPrivateCrtKey) rsa).getPrivateExponent());
        try (Daemon daemon = home.daemon()) {
            Provider provider = provider();
            KeyStore token = logIn(provider);
            token.setKeyEntry("aes", new SecretKeySpec(aes, "AES"), null, null);
            KeyFactory.getInstance("RSA", provider)
                    .generatePrivate(FerroKeySpec.builder()
                            .label("rsa")
                            .key(new PKCS8EncodedKeySpec(rsa.getEncoded()))
                            .build());
            try (JavaUser user = JavaUser.in(home)) {
                assertEquals("used 2", user.uses());
                assumeTrue(Traces.areVisible(user.pid()), "this process may not read another's memory");
                assertTrue(found(traces, daemon.pid()).contains("the AES key"), "the search finds what is there");
                assertEquals(Set.of(), found(traces, user.pid()));
            }
        }
    }

    @Test
    void a_java_program_in_whose_process_the_tokens_are_has_the_keys() throws Exception {
        byte[] aes = new byte[32];
        new SecureRandom().nextBytes(aes);
        try (Daemon daemon = home.daemon()) {
            logIn(provider()).setKeyEntry("aes", new SecretKeySpec(aes, "AES"), null, null);
            daemon.terminate();
        }
        home.with("FERROHSM_MODE", "embedded");
        try (JavaUser user = JavaUser.in(home)) {
            assertEquals("used 1", user.uses());
            assumeTrue(Traces.areVisible(user.pid()), "this process may not read another's memory");
            assertEquals(Set.of("the AES key"), found(new Traces().bytes("the AES key", aes), user.pid()));
        }
    }

    private static Set<String> found(Traces traces, long pid) {
        return traces.in(pid);
    }
}
