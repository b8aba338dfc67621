// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The backup that {@code released/first-preview.sh} wrote. {@link ReleasedStoresTest} has the later releases. */
@Tag("slow")
class FirstPreviewBackupTest {
    private static final Path FILES = Path.of("src/test/resources/released/c56c58b");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_backup_of_the_first_preview_restores_and_its_keys_work(boolean isPostgres, @TempDir Path folder)
            throws IOException {
        String store = isPostgres ? PostgresServer.shared().newStore() : "sqlite:" + folder.resolve("store.db");
        try (Node node = new Node(folder, store)) {
            node.write(".config/ferrohsm/seal.key", Files.readAllBytes(FILES.resolve("seal.key")));
            node.run("backup restore {}", FILES.resolve("store.backup")).succeeded();
            node.start();
            Path order = node.write("order", new byte[] {1});

            assertEquals(
                    "586eb4267f16c2a3",
                    node.asUser("key show orders --json")
                            .succeeded()
                            .json()
                            .findValue("id")
                            .asText());
            node.asUser("key sign images --in {} --out {}", order, node.file("signature"))
                    .succeeded();
            node.asUser("key encrypt orders --in {} --out {}", order, node.file("encrypted"))
                    .succeeded();
            node.run("audit verify").succeeded();
        }
    }
}
