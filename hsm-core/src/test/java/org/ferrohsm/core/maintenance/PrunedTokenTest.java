// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.Damage;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.api.StoreWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A governed token keeps working, and keeps noticing what was put back, when the records about it are gone. */
class PrunedTokenTest {
    @TempDir
    Path folder;

    private GovernedToken governed;
    private HsmRuntime hsm;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder, Map.of("store", "memory:"));
        hsm = governed.fixture.hsm;
    }

    @AfterEach
    void close() {
        governed.close();
    }

    private Pruning.Archive archive(String name) throws IOException {
        try (OutputStream out = Files.newOutputStream(folder.resolve(name))) {
            hsm.pruning().archive(out);
        }
        return AuditService.verifyExport(List.of(folder.resolve(name)), AuditEvidence.NONE, seq -> {})
                .asArchive(name);
    }

    private List<Damage> findings(Path... archives) {
        AuditService log = new AuditService(
                hsm.store().raw(), hsm.stateRoot(), hsm.config().auditKeyFolder());
        return AuditEvidence.NONE
                .use(List.of(archives), inputs -> log.verifyStore(inputs, seq -> {}))
                .findings()
                .stream()
                .map(VerifyReport.Defect::damage)
                .toList();
    }

    private void change(Consumer<StoreWriter> change) {
        hsm.store().write(tx -> {
            change.accept(tx);
            return true;
        });
    }

    @Test
    void requests_and_leases_continue_across_a_prune_and_an_old_policy_state_is_still_refused() throws IOException {
        Session session = governed.user();
        long key = governed.key(session, "release", "release");
        governed.sign(session, governed.key(session, "plain", ""), "opens a lease");
        UUID request = GovernedToken.refused(() -> governed.sign(session, key, "text"));
        governed.approve(request, governed.alice);
        hsm.pruning().prune(hsm.newApplication("test").caller().actor(), archive("1"));
        governed.approve(request, governed.bob);
        byte[] approved = hsm.store()
                .read(tx -> tx.entry(governed.token, "governance/book"))
                .orElseThrow();
        governed.sign(session, key, "text");
        hsm.sessions().close(session);
        assertEquals(List.of(), findings());
        assertEquals(List.of(), findings(folder.resolve("1")));

        hsm.pruning().prune(hsm.newApplication("test").caller().actor(), archive("2"));
        change(tx -> tx.putEntry(governed.token, "governance/book", approved));
        HsmException refusal = assertThrows(HsmException.class, () -> governed.request(request));
        assertTrue(String.valueOf(refusal.getMessage()).contains("put back"), refusal.getMessage());
    }

    @Test
    void only_the_right_archive_allows_a_prune_and_deleting_the_rows_without_one_is_damage() throws IOException {
        Pruning.Archive right = archive("1");
        for (Pruning.Archive wrong : List.of(
                new Pruning.Archive("1", 1, right.end(), right.lastLeaf()),
                new Pruning.Archive("1", 0, right.end() - 1, right.lastLeaf()),
                new Pruning.Archive("1", 0, right.end(), new byte[32]))) {
            assertEquals(
                    Fault.ARGUMENTS_BAD,
                    assertThrows(
                                    HsmException.class,
                                    () -> hsm.pruning()
                                            .prune(
                                                    hsm.newApplication("test")
                                                            .caller()
                                                            .actor(),
                                                    wrong))
                            .fault());
        }
        assertEquals(List.of(), findings());
        change(tx -> tx.dropAudit(right.end()));
        assertEquals(List.of(Damage.BEGINNING_MISSING), findings());
    }
}
