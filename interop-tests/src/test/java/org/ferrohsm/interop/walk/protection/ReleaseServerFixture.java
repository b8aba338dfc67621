// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.protection;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test its own copy of a server whose key is protected. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ReleaseServerFixture {
    static final int PROBLEMS = ExitCode.PROBLEMS.code();
    static final String RULES = "\"rules\": [";
    static final String TWO = "{\"group\": \"release\", \"count\": 2}";

    ReleaseServer good;
    ReleaseServer server;
    Path folder;

    @BeforeAll
    void setUp(@TempDir Path shared) throws IOException {
        try (ReleaseServer made = ReleaseServer.unapplied(shared, "default")) {
            made.apply();
            made.run("audit anchor");
            good = made;
        }
    }

    @BeforeEach
    void copy(@TempDir Path own) throws IOException {
        folder = own;
        server = good.copyTo(own.resolve("copy"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    static void assertProtected(Answer answer) {
        assertTrue(answer.result().matches("(?s).*release[^\n]*: protected\n.*"), answer.text());
        assertFalse(answer.result().contains("NOT protected"), answer.text());
    }

    static String rule(String name, String by, String operations) {
        return "{\"name\": \"%s\", \"keys\": {\"%s\": [\"%1$s\"]}, \"operations\": [%s], %s\"approvals\": [%s]},"
                .formatted(name, by, operations, ReleaseServer.ACCOUNTS, TWO);
    }

    void sealMode(String mode) throws IOException {
        Files.setPosixFilePermissions(
                server.node.file(".config/ferrohsm/seal.key"), PosixFilePermissions.fromString(mode));
    }

    void store(Template.Builder key, int count) {
        try (Cryptoki daemon = server.node.connect()) {
            Session session = daemon.open(0);
            session.login(TestTokens.pin(Node.PIN));
            key.put(Cka.CKA_TOKEN, true).put(Cka.CKA_VALUE_LEN, 32L).put(Cka.CKA_SENSITIVE, true);
            for (int i = 0; i < count; i++) {
                session.generate(MechanismCall.of(Ckm.CKM_AES_KEY_GEN), key.build());
            }
        }
    }
}
