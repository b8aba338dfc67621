// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.regex.Pattern;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine without a store fetches backups from the service. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // serve sets the fields.
class FetchedBackupTest {
    @TempDir
    Path folder;

    private Node hsm;
    private Node archive;
    private ServiceInThisJvm service;
    private Path file;

    @BeforeEach
    void serve() throws IOException {
        hsm = withToken("hsm");
        hsm.start();
        service = new ServiceInThisJvm(hsm.environment(), Clock.systemUTC());
        archive = new Node(folder.resolve("archive"), "sqlite:/nonexistent/store.db");
        file = archive.file("today.backup");
        actAs("archive", "backup");
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
        hsm.close();
    }

    private Node withToken(String name) {
        Node node =
                new Node(folder.resolve(name), "sqlite:" + folder.resolve(name).resolve("store.db"));
        HsmConfig config = HsmConfig.load(node.environment());
        TestTokens.create(config, "acme", config.tokenProfile(), Node.SO_PIN, Node.PIN);
        return node;
    }

    private void actAs(String client, String rights) {
        hsm.asOfficer("client add {} --owner olga --keys * --allow {}", client, rights)
                .succeeded();
        String token = hsm.asOfficer("client token {}", client).succeeded().result();
        archive.environment()
                .put(
                        "FERROHSM_CREDENTIAL_FILE",
                        archive.write(client + ".token", token.getBytes(UTF_8)).toString());
    }

    private Answer fetch(Node origin) {
        Path keys = archive.write(
                "checkpoint.keys",
                origin.run("audit checkpoint --keys").succeeded().result().getBytes(UTF_8));
        return archive.run("backup fetch {} --server {} --checkpoint-keys {}", file, service.url(), keys);
    }

    @Test
    void the_seal_opens_a_fetched_backup_and_the_log_names_its_client() {
        fetch(hsm).succeeded();
        hsm.run("backup verify {}", file).succeeded();
        assertEquals(13, archive.run("backup verify {}", file).code());
        assertTrue(hsm.run("audit show --login client:archive --json")
                .succeeded()
                .result()
                .contains("BACKUP"));
        assertFalse(fetch(hsm).done());
        hsm.run("backup verify {}", file).succeeded();
    }

    @Test
    void no_other_right_gets_a_backup() {
        actAs("auditor", "audit-all,monitor,wrap,review");
        Answer refused = fetch(hsm);
        assertTrue(!refused.done() && refused.text().contains("\"backup\""), refused.text());
        assertFalse(Files.exists(file));
    }

    @Test
    void a_backup_of_another_store_is_not_kept() {
        try (Node other = withToken("other")) {
            other.start();
            Answer refused = fetch(other);
            assertTrue(!refused.done() && refused.text().contains("not kept"), refused.text());
            assertFalse(Files.exists(file));
        }
    }

    @Test
    void one_approval_gives_one_backup() throws IOException {
        Path key = hsm.file("ann.key");
        hsm.environment().put("PASSPHRASE", "correct horse battery staple");
        ApproverFiles.write(key, "correct horse battery staple");
        hsm.asOfficer("approver enroll ann --person ann --group admins --public {}.pub", key)
                .succeeded();
        Path policy = hsm.write("policy.json", """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "admins", "count": 1}], "backups": "approve"}}
                """.getBytes(UTF_8));
        approve(hsm.asOfficer("policy apply {}", policy), key);
        hsm.asOfficer("policy apply {}", policy).succeeded();

        approve(fetch(hsm), key);
        assertFalse(Files.exists(file));
        fetch(hsm).succeeded();
        Files.delete(file);
        assertEquals(17, fetch(hsm).code());
    }

    private void approve(Answer waiting, Path key) {
        assertEquals(17, waiting.code(), waiting.text());
        String request = Pattern.compile("[0-9a-f-]{36}")
                .matcher(waiting.text())
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        hsm.run("approval approve {} --key {} --passphrase env:PASSPHRASE --yes", request, key)
                .succeeded();
    }
}
