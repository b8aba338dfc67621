// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldStoreTest {
    @TempDir
    Path folder;

    @Test
    void an_old_copy_of_the_store_with_a_key_that_has_been_destroyed_since_uses_no_key_where_an_anchor_knows_better()
            throws IOException {
        Map<String, String> settings = Map.of("audit.anchors", "file:" + folder.resolve("anchor"));
        Path store = folder.resolve("store.db");
        Path copy = folder.resolve("copy");
        long slot;
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            slot = fixture.newToken("token");
            fixture.ecPair(fixture.login(slot), "key", true);
        }
        Files.copy(store, copy);
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            Session session = fixture.login(slot);
            fixture.hsm.objects().destroy(session, fixture.only(session, Cko.CKO_PRIVATE_KEY, "key"));
            fixture.hsm.checkpoints().make();
            List<Anchoring.Status> anchors = fixture.hsm.anchoring().deliver();
            assertEquals(0, anchors.get(0).pending());
        }
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            fixture.login(slot);
        }
        Files.copy(copy, store, StandardCopyOption.REPLACE_EXISTING);
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            Session session = fixture.login(slot);
            long key = fixture.only(session, Cko.CKO_PRIVATE_KEY, "key");
            assertFault(
                    Fault.DEVICE_ERROR,
                    () -> GovernedToken.sign(fixture, session, key, "data"),
                    "an older copy of the store has been put back");
        }
    }

    @Test
    void a_diverged_copy_of_the_store_cannot_push_to_a_git_anchor_even_with_a_longer_log() throws Exception {
        gitInit("--bare", "server");
        gitInit("--quiet", "first");
        gitInit("--quiet", "second");
        Path store = folder.resolve("store.db");
        assertNull(anchorNewTokens("first", "common"));
        Path copy = Files.copy(store, folder.resolve("copy"));
        assertNull(anchorNewTokens("first", "original"));
        Files.copy(copy, store, StandardCopyOption.REPLACE_EXISTING);
        String problem = String.valueOf(anchorNewTokens("second", "a", "b", "c", "d"));
        assertTrue(problem.contains("two copies are in use"), problem);
    }

    /** Returns the anchor's problem. */
    private @Nullable String anchorNewTokens(String tree, String... labels) {
        Map<String, String> settings = Map.of(
                "audit.anchors",
                "git:" + folder.resolve(tree),
                "audit.anchor.git.remote",
                folder.resolve("server").toString());
        try (HsmFixture fixture = new HsmFixture(folder, settings)) {
            List.of(labels).forEach(fixture::newToken);
            fixture.hsm.checkpoints().make();
            return fixture.hsm.anchoring().deliver().get(0).problem();
        }
    }

    private void gitInit(String option, String name) throws Exception {
        ProcessBuilder git = new ProcessBuilder("git", "init", option, name).directory(folder.toFile());
        assertEquals(0, git.start().waitFor());
    }
}
