// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command on a machine whose PKCS#11 programs use nodes elsewhere. */
class CommandOnNetworkClientTest {
    @Test
    void it_signs_through_the_service_and_opens_no_local_token(@TempDir Path home) throws IOException {
        try (Node node = new Node(home, "memory:")) {
            node.start();
            node.asOfficer("token init --label acme --pin env:PIN").succeeded();
            node.asUser("key generate --type ed25519 --label release").succeeded();
            node.asOfficer("client add ci --owner dev --keys * --allow sign").succeeded();
            Path token = node.write(
                    "token",
                    node.asOfficer("client token ci").succeeded().result().getBytes(UTF_8));
            try (ServiceInThisJvm service = new ServiceInThisJvm(node.environment(), Clock.systemUTC())) {
                node.environment().put("FERROHSM_CREDENTIAL_FILE", token.toString());
                node.environment().put("FERROHSM_REMOTE", node.file("ci.remote").toString());

                node.run(
                                "key sign release --in {} --out {} --server {}",
                                node.write("text", new byte[1]),
                                node.file("sig"),
                                service.url())
                        .succeeded();

                assertEquals(64, Files.size(node.file("sig")));
                assertTrue(node.asUser("key list").text().contains("is a network client"));
            }
        }
    }
}
