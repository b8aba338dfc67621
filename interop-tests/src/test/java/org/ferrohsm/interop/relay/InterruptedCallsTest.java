// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.relay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.key.OpaqueKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Threads that are interrupted while they sign. The daemons run in this JVM, so their threads and descriptors count too. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InterruptedCallsTest {
    private static final int INTERRUPTS = Integer.getInteger("ferrohsm.interrupts", 300);

    /** What pools and the JVM may add, however many calls there are. */
    private static final int SLACK = 12;

    private TwoNodes nodes;
    private Path file;

    private record Use(long sessions, long threads, long descriptors) {
        static Use of(PrivateKey key) {
            return new Use(
                    ((OpaqueKey) key).reference().token().info().sessions(),
                    ManagementFactory.getThreadMXBean().getThreadCount(),
                    ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                            ? unix.getOpenFileDescriptorCount()
                            : 0);
        }

        void assertNear(Use before) {
            assertTrue(
                    sessions <= before.sessions + 2
                            && threads <= before.threads + SLACK
                            && descriptors <= before.descriptors + SLACK,
                    before + ", and then " + this);
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        nodes = new TwoNodes(folder);
        file = nodes.enrol("web", "sign");
    }

    @AfterAll
    void stop() throws IOException {
        nodes.close();
    }

    private FerroHsmProvider provider(String mode) throws IOException {
        String local = Files.readString(nodes.admin().file("ferrohsm.conf")) + "mode = " + mode;
        return (FerroHsmProvider) new FerroHsmProvider().configure(mode.equals("remote") ? "remote = " + file : local);
    }

    private static KeyStore load(FerroHsmProvider provider) throws Exception {
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        store.load(null, Node.PIN.toCharArray());
        return store;
    }

    private static void sign(FerroHsmProvider provider, PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA", provider);
        signature.initSign(key);
        signature.sign();
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "daemon", "remote"})
    void interrupts_leave_no_session_thread_or_descriptor_behind(String mode) throws Exception {
        try (FerroHsmProvider provider = provider(mode)) {
            // Opening the store and logging in must bear a pending interrupt too.
            Thread.currentThread().interrupt();
            PrivateKey key = (PrivateKey) load(provider).getKey("web", null);
            sign(provider, key);
            assertTrue(Thread.interrupted());
            Use before = Use.of(key);

            Semaphore signing = new Semaphore(0);
            CompletableFuture<Integer> ended = new CompletableFuture<>();
            Thread signer = new Thread(() -> signUntilInterrupted(provider, key, signing, ended));
            signer.start();
            Random random = new Random(1);
            for (int i = 0; i < INTERRUPTS && !ended.isDone(); i++) {
                signing.acquire();
                for (int spin = random.nextInt(2000); spin > 0; spin--) {
                    Thread.onSpinWait();
                }
                signer.interrupt();
            }
            int failed = ended.get();
            signer.join();

            sign(provider, key);
            System.out.printf(
                    "%s: %d interrupts ended %d calls; %s, then %s%n", mode, INTERRUPTS, failed, before, Use.of(key));
            Use.of(key).assertNear(before);
        }
    }

    private static void signUntilInterrupted(
            FerroHsmProvider provider, PrivateKey key, Semaphore signing, CompletableFuture<Integer> ended) {
        int failed = 0;
        try {
            for (int i = 0; i < INTERRUPTS; i++) {
                signing.release();
                do {
                    failed += failure(provider, key).isEmpty() ? 0 : 1;
                } while (!Thread.interrupted());
            }
            ended.complete(failed);
        } catch (AssertionError e) {
            ended.completeExceptionally(e);
            signing.release();
        }
    }

    /** The message of a signature that an interrupt has ended; empty if it was made. */
    private static String failure(FerroHsmProvider provider, PrivateKey key) {
        try {
            sign(provider, key);
            return "";
        } catch (GeneralSecurityException | RuntimeException e) {
            if (!String.valueOf(e.getMessage()).startsWith("interrupted ")
                    || !Thread.currentThread().isInterrupted()) {
                throw new AssertionError(e);
            }
            return e.toString();
        }
    }

    @Test
    void a_call_that_the_daemon_is_slow_to_answer_says_interrupted_and_its_session_serves_again() throws Exception {
        try (FerroHsmProvider provider = provider("daemon")) {
            PrivateKey key = (PrivateKey) load(provider).getKey("web", null);
            PrivateKey ofSession = KeyPairGenerator.getInstance("EC", provider)
                    .generateKeyPair()
                    .getPrivate();
            sign(provider, key);
            Use before = Use.of(key);
            for (int round = 0; round < 6; round++) {
                CompletableFuture<Void> given = new CompletableFuture<>();
                Thread caller = Thread.currentThread();
                nodes.first.duringNextUse(() -> {
                    caller.interrupt();
                    given.join();
                });
                String message = failure(provider, key);
                given.complete(null);
                assertTrue(Thread.interrupted());
                assertTrue(message.contains("interrupted during C_Sign"), message);
                sign(provider, ofSession);
                sign(provider, key);
            }
            Use.of(key).assertNear(before);
        }
    }
}
