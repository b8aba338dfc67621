// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Security;
import java.security.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.TestProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program with embedded tokens that finishes its work in a shutdown hook, and never closes the provider. */
@Tag("slow")
class JavaShutdownTest {
    @ParameterizedTest
    @CsvSource({"before, 1", "in-the-hook, 0"})
    void keys_sign_in_a_shutdown_hook_and_the_log_has_every_use(String opens, int leases, @TempDir Path folder)
            throws Exception {
        Node node = new Node(folder, "sqlite:" + folder.resolve("store/hsm.db"));
        node.environment().put("FERROHSM_MODE", "embedded");
        node.environment().put("XDG_CONFIG_HOME", folder.resolve(".config").toString());
        node.environment().put("XDG_DATA_HOME", folder.resolve(".data").toString());
        node.run("token init --label demo --so-pin env:SO_PIN --pin env:PIN").succeeded();
        node.asUser("key generate --type ec:P-256 --label invoices").succeeded();

        TestProcess.Result result = TestProcess.run(
                folder,
                node.environment(),
                List.of(
                        TestProcess.jdk("java"),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        TestProcess.classPath(),
                        Draining.class.getName(),
                        opens));
        assertTrue(result.output().contains("drained"), result.output());

        List<AuditRecord> records = new ArrayList<>();
        try (HsmAudit audit = HsmAudit.open(HsmConfig.load(node.environment()))) {
            audit.service().from(0).forEachRemaining(entry -> records.add(entry.record()));
        }
        assertEquals(leases, count(records, AuditAction.KEY_USE_OPEN));
        assertEquals(leases, count(records, AuditAction.KEY_USE_CLOSE));
        assertEquals(3, count(records, AuditAction.SIGN));
        node.run("audit verify").succeeded();
    }

    private static long count(List<AuditRecord> records, AuditAction action) {
        return records.stream().filter(record -> record.event().is(action)).count();
    }

    /** Signs three times after FerroHSM's own hook has ended. */
    public static final class Draining {
        private Draining() {}

        public static void main(String[] arguments) throws Exception {
            PrivateKey early = arguments[0].equals("before") ? key() : null;
            if (early != null) {
                sign(early);
            }
            Thread ours = early == null ? null : hookOfTheCore();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                try {
                    while (ours != null && ours.getState() != Thread.State.TERMINATED) {
                        ours.join();
                    }
                    PrivateKey key = early != null ? early : key();
                    for (int i = 0; i < 3; i++) {
                        sign(key);
                    }
                    System.out.println("drained");
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
            }));
        }

        private static Thread hookOfTheCore() throws ReflectiveOperationException {
            Field open = Class.forName("org.ferrohsm.embedded.SharedRuntimes").getDeclaredField("OPEN");
            open.setAccessible(true);
            Object shared = ((Map<?, ?>) open.get(null)).values().iterator().next();
            Field hook = shared.getClass().getDeclaredField("atExit");
            hook.setAccessible(true);
            return (Thread) hook.get(shared);
        }

        private static PrivateKey key() throws Exception {
            Security.addProvider(new FerroHsmProvider());
            KeyStore store = KeyStore.getInstance("FERROHSM");
            store.load(null, Node.PIN.toCharArray());
            return (PrivateKey) store.getKey("invoices", null);
        }

        private static void sign(PrivateKey key) throws GeneralSecurityException {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(key);
            signature.sign();
        }
    }
}
