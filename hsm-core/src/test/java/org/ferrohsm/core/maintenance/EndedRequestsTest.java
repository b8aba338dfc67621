// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.admin.AuditOperations.RequestId;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.EndedRequests;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What leaves the store with an archive besides records. */
class EndedRequestsTest {
    @TempDir
    Path folder;

    private volatile Duration later = Duration.ZERO;

    private long prune(HsmFixture fixture) throws IOException {
        Path archive = Files.createTempFile(folder, "archive", "");
        try (OutputStream out = Files.newOutputStream(archive)) {
            fixture.hsm.pruning().archive(out);
        }
        VerifyReport report = AuditService.verifyExport(List.of(archive), AuditEvidence.NONE, seq -> {});
        fixture.hsm.pruning().prune(fixture.application.caller().actor(), report.asArchive("archive"));
        return report.count();
    }

    private static Map<String, byte[]> move(ArchiveAttachments attachments) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        attachments.write(out);
        attachments.remove();
        Map<String, byte[]> files = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(out.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), zip.readAllBytes());
            }
        }
        return files;
    }

    @Test
    void ended_requests_and_old_receipts_move_out_with_their_votes_and_open_requests_stay() throws IOException {
        InstantSource clock = () -> Instant.now().plus(later);
        try (GovernedToken governed = new GovernedToken(
                new HsmFixture(folder, Map.of("store", "memory:"), clock.withZone(ZoneOffset.UTC), System::nanoTime))) {
            HsmRuntime hsm = governed.fixture.hsm;
            EndedRequests ended = hsm.governance().endedRequests();
            Session user = governed.user();
            long key = governed.key(user, "key", "release");
            UUID used = GovernedToken.refused(() -> governed.sign(user, key, "one"));
            governed.approve(used, governed.alice);
            governed.approve(used, governed.bob);
            governed.sign(user, key, "one");
            UUID open = GovernedToken.refused(() -> governed.sign(user, key, "two"));
            Path anchors = folder.resolve("anchors");
            assertTrue(ArchiveAttachments.of(ended, anchors, prune(governed.fixture))
                    .isEmpty());

            Path receipts = Files.createDirectories(anchors.resolve("tsa-0123abcd"));
            Path old = Files.writeString(receipts.resolve("%020d.tsr".formatted(5)), "old");
            Path recent = Files.writeString(receipts.resolve("%020d.tsr".formatted(5000)), "recent");
            later = Duration.ofMinutes(61);
            long first = prune(governed.fixture);
            ended.remove(List.of(new RequestId(governed.token, open)));
            Map<String, byte[]> moved = move(ArchiveAttachments.of(ended, anchors, first));

            assertEquals(
                    List.of("alice", "bob"),
                    RequestRecord.decode(moved.getOrDefault(
                                    "requests/" + governed.token + "/" + used + ".cbor", new byte[0]))
                            .approvedBy());
            assertEquals("ferrohsm-archive-attachments 1\n", new String(moved.get("format"), UTF_8));
            assertEquals("old", new String(moved.get("receipts/tsa-0123abcd/" + old.getFileName()), UTF_8));
            assertFalse(Files.exists(old));
            assertTrue(Files.exists(recent));
            assertEquals(
                    List.of("governance/request/" + open),
                    hsm.store().read(tx -> tx.entryNames(governed.token)).stream()
                            .filter(name -> name.matches("governance/(change/)?(request|text)/.*"))
                            .toList());
            assertEquals(open, GovernedToken.refused(() -> governed.sign(user, key, "two")));
            // The approval stays spent.
            GovernedToken.refused(() -> governed.sign(user, key, "one"));
        }
    }
}
