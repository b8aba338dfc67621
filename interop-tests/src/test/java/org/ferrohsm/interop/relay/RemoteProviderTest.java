// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Security;
import java.security.Signature;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;
import org.ferrohsm.core.ChildJvm;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.jca.approval.ApprovalRequiredException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JCA provider with a client's file, and nothing else. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class RemoteProviderTest {
    private static final byte[] DATA = "a message".getBytes(UTF_8);

    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "release", "count": 1}]},
             "rules": [{"name": "release", "keys": {"labels": ["web-release"]}, "operations": ["sign"],
                        "approvals": [{"group": "release", "count": 2}]}]}""";

    private TwoNodes nodes;
    private Path file;
    private FerroHsmProvider provider;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        nodes = new TwoNodes(folder);
        file = nodes.enrol("web", "sign,verify,encrypt,decrypt,create,destroy");
        nodes.admin().asUser("key generate --type ec:P-256 --label web-release").succeeded();
        for (String name : List.of("ann", "bob")) {
            Path key = nodes.admin().file(name + ".key");
            ApproverFiles.write(key, nodes.admin().environment().get("PIN"));
            nodes.admin()
                    .asOfficer("approver enroll {} --group release --public {}.pub", name, key)
                    .succeeded();
        }
        Path policy = nodes.admin().write("policy.json", POLICY.getBytes(UTF_8));
        nodes.admin().asOfficer("policy apply {}", policy);
        vote(nodes.admin().run("approval list --json").json().findValue("id").asText(), "ann");
        nodes.admin().asOfficer("policy apply {}", policy).succeeded();
    }

    @AfterEach
    void mend() {
        if (provider != null) {
            provider.close();
            provider = null;
        }
        nodes.reset();
    }

    @AfterAll
    void stop() throws IOException {
        nodes.close();
    }

    @Test
    void the_key_store_needs_no_pin_shows_only_the_clients_keys_and_survives_a_node() throws Exception {
        KeyStore store = load();
        assertTrue(Collections.list(store.aliases()).containsAll(List.of("web", "web-aes")));
        assertFalse(Collections.list(store.aliases()).contains("other"));
        assertNull(store.getKey("other", null));
        PrivateKey key = (PrivateKey) store.getKey("web", null);
        sign(key);
        nodes.first.cable.unplug();
        sign(key);
    }

    @Test
    void a_key_that_it_stores_on_one_node_decrypts_on_the_other() throws Exception {
        KeyStore store = load();
        store.setKeyEntry("web-new", KeyGenerator.getInstance("AES", provider).generateKey(), null, null);
        SecretKey key = (SecretKey) store.getKey("web-new", null);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", provider);
        cipher.init(Cipher.ENCRYPT_MODE, key);
        byte[] encrypted = cipher.doFinal(DATA);
        nodes.first.cable.unplug();
        cipher.init(Cipher.DECRYPT_MODE, key, cipher.getParameters());
        assertArrayEquals(DATA, cipher.doFinal(encrypted));
        store.deleteEntry("web-new");
        assertFalse(store.containsAlias("web-new"));
    }

    @Test
    void a_refusal_brings_its_reason_over_the_network() throws Exception {
        nodes.admin().asUser("key generate --type ec:P-256 --label web-stopped").succeeded();
        PrivateKey key = (PrivateKey) load().getKey("web-stopped", null);
        nodes.admin().asUser("key suspend web-stopped").succeeded();
        Throwable refusal = assertThrows(Exception.class, () -> sign(key));
        while (refusal.getCause() != null && !(refusal instanceof HsmException)) {
            refusal = refusal.getCause();
        }
        assertEquals(
                Optional.of(Reason.KEY_SUSPENDED),
                assertInstanceOf(HsmException.class, refusal).reason());
    }

    /** In a JVM of its own, because the relays in this one would ask the provider too. */
    @Test
    void as_the_first_provider_it_does_not_serve_its_own_tls() throws Exception {
        Process program = new ProcessBuilder(ChildJvm.command(FirstProvider.class.getName(), file.toString()))
                .redirectErrorStream(true)
                .start();
        assertEquals("FerroHSM true", new String(program.getInputStream().readAllBytes(), UTF_8).strip());
    }

    static final class FirstProvider {
        public static void main(String[] args) throws GeneralSecurityException {
            Security.insertProviderAt(new FerroHsmProvider().configure("remote = " + args[0]), 1);
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            KeyPair pair = generator.generateKeyPair();
            Signature signer = Signature.getInstance("SHA256withECDSA");
            signer.initSign(pair.getPrivate());
            signer.update(DATA);
            Signature verifier = Signature.getInstance("SHA256withECDSA", "SunEC");
            verifier.initVerify(pair.getPublic());
            verifier.update(DATA);
            System.out.println(generator.getProvider().getName() + " " + verifier.verify(signer.sign()));
        }
    }

    @Test
    void an_approval_works_once_on_another_node_and_a_repeat_neither_spends_nor_asks() throws Exception {
        PrivateKey key = (PrivateKey) load().getKey("web-release", null);
        int before = openRequests();
        approve(key);
        nodes.first.cable.unplug();
        sign(key);
        approve(key);

        nodes.first.cable.plugIn();
        Signature signature = Signature.getInstance("SHA256withECDSA", provider);
        signature.initSign(key);
        signature.update(DATA);
        nodes.second.cable.loseAnswerAfter(1);
        Exception lost = assertThrows(Exception.class, signature::sign);
        assertTrue(lost.toString().contains("not repeated"), lost.toString());
        assertEquals(before, openRequests());
    }

    @ParameterizedTest
    @ValueSource(strings = {"daemon", "relay"})
    void a_call_that_waits_for_approval_moves_when_its_node_stops(String part) throws Exception {
        nodes.first.restartDaemon("approval.wait = 600");
        PrivateKey key = (PrivateKey) load().getKey("web-release", null);
        int before = openRequests();
        Signature signature = Signature.getInstance("SHA256withECDSA", provider);
        signature.initSign(key);
        signature.update(part.getBytes(UTF_8));
        CompletableFuture<String> waiting = CompletableFuture.supplyAsync(() -> requestOf(signature::sign));
        while (openRequests() == before) {
            assertFalse(waiting.isDone());
        }

        if (part.equals("relay")) {
            nodes.first.service().relay().stop();
            nodes.first.skip(Duration.ofSeconds(20));
        } else {
            nodes.first.node.close();
        }
        try {
            // The second node does not wait, and names the same request.
            nodes.second.node.run("approval show {}", waiting.get()).succeeded();
            assertEquals(before + 1, openRequests());
        } finally {
            nodes.first.restartDaemon("");
            nodes.first.restartService();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"remote", "daemon"})
    void a_program_waits_with_its_own_purpose_and_logs_its_request(String way) throws Exception {
        String place = way.equals("remote")
                ? "remote = " + file
                : "mode = daemon\ndaemon.socket = " + nodes.admin().socket();
        provider = (FerroHsmProvider)
                new FerroHsmProvider().configure(place + "\napproval.wait = 600\napproval.purpose = by way of " + way);
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        store.load(null, Node.PIN.toCharArray());
        Signature signature = Signature.getInstance("SHA256withECDSA", provider);
        signature.initSign((PrivateKey) store.getKey("web-release", null));
        signature.update(("through " + way).getBytes(UTF_8));
        CompletableFuture<String> notice = new CompletableFuture<>();
        Logger logger = Logger.getLogger("org.ferrohsm.client");
        logger.setFilter(logged -> !notice.complete(logged.getMessage()));
        try {
            CompletableFuture<byte[]> waiting = CompletableFuture.supplyAsync(() -> Node.unchecked(signature::sign));
            String line =
                    String.valueOf(CompletableFuture.anyOf(notice, waiting).get());
            String request = line.replaceFirst("^Waiting for approval: .*([0-9a-f-]{36}).*", "$1");
            assertTrue(nodes.admin().run("approval show {}", request).result().contains("by way of " + way), line);
            vote(request, "ann");
            vote(request, "bob");
            assertTrue(waiting.get().length > 0);
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void a_folder_needs_the_tokens_name_and_a_token_without_nodes_keeps_no_other_from_working(@TempDir Path folder)
            throws Exception {
        Files.writeString(
                folder.resolve("a.remote"),
                Files.readString(file).replaceAll("(?m)^nodes.*", "nodes = 127.0.0.1:" + nodes.second.cable.port()));
        Files.copy(file, folder.resolve("b.remote"));
        nodes.second.cable.unplug();
        provider = (FerroHsmProvider) new FerroHsmProvider().configure("remote = " + folder);
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        Exception unnamed = assertThrows(Exception.class, () -> store.load(null, null));
        assertTrue(
                unnamed.toString().matches("(?s).*token = acme.*Not available: no node of .*a.remote.*"),
                unnamed.toString());
        store.load(new ByteArrayInputStream("token = acme".getBytes(UTF_8)), null);
        assertTrue(store.isKeyEntry("web"));
    }

    private int openRequests() {
        return nodes.second
                .node
                .run("approval list --json")
                .json()
                .findValues("id")
                .size();
    }

    private static String requestOf(Executable call) {
        Throwable refusal = assertThrows(Exception.class, call);
        while (refusal.getCause() != null && !(refusal instanceof ApprovalRequiredException)) {
            refusal = refusal.getCause();
        }
        return assertInstanceOf(ApprovalRequiredException.class, refusal)
                .request()
                .toString();
    }

    private void approve(PrivateKey key) {
        String request = requestOf(() -> sign(key));
        vote(request, "ann");
        vote(request, "bob");
    }

    private void vote(String request, String name) {
        nodes.admin()
                .run(
                        "approval approve {} --key {} --passphrase env:PIN --yes",
                        request,
                        nodes.admin().file(name + ".key"))
                .succeeded();
    }

    private KeyStore load() {
        provider = (FerroHsmProvider) new FerroHsmProvider().configure("remote = " + file);
        return nodes.onFirst(() -> {
            KeyStore store = KeyStore.getInstance("FERROHSM", provider);
            store.load(null, null);
            return store;
        });
    }

    private byte[] sign(PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA", provider);
        signature.initSign(key);
        signature.update(DATA);
        return signature.sign();
    }
}
