// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.backup.BackupFiles.UNSEEN;
import static org.ferrohsm.core.backup.BackupFiles.backUp;
import static org.ferrohsm.core.backup.BackupFiles.config;
import static org.ferrohsm.core.backup.BackupFiles.verify;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreFromFileTest {
    @TempDir
    Path folder;

    private Path here;
    private Path there;
    private Path backup;

    @BeforeEach
    void makeFolders() throws IOException {
        here = Files.createDirectory(folder.resolve("here"));
        there = Files.createDirectory(folder.resolve("there"));
        backup = folder.resolve("all.backup");
    }

    private HsmRestore.Restored restore() throws IOException {
        Path seal = config(there).sealKeyFile();
        if (!Files.exists(seal)) {
            Files.createDirectories(Objects.requireNonNull(seal.getParent()));
            Files.copy(config(here).sealKeyFile(), seal, StandardCopyOption.COPY_ATTRIBUTES);
        }
        return new HsmRestore(config(there), "test").restore(backup, UNSEEN);
    }

    @Test
    void a_restored_store_has_the_same_keys_under_the_same_pins_and_policy() throws IOException {
        byte[] signature;
        try (GovernedToken governed = new GovernedToken(here)) {
            Session session = governed.user();
            long free = governed.key(session, "free", "");
            governed.key(session, "bound", "release");
            Manifest manifest = backUp(governed.fixture, backup);
            assertEquals(1, manifest.contents().tokens());
            assertEquals(4, manifest.contents().objects());
            signature = governed.sign(session, free, "after the backup");
        }
        restore();
        try (HsmFixture fixture = new HsmFixture(there)) {
            long slot = fixture.hsm.slots().slotIds(true)[0];
            Session session = fixture.login(slot);
            long free = fixture.only(session, Cko.CKO_PUBLIC_KEY, "free");
            fixture.hsm.crypto().verifyInit(session, MechanismCall.of(Ckm.CKM_ECDSA_SHA256), free);
            fixture.hsm.crypto().verify(session, "after the backup".getBytes(UTF_8), signature);
            long bound = fixture.only(session, Cko.CKO_PRIVATE_KEY, "bound");
            refused(() -> GovernedToken.sign(fixture, session, bound, "a file"));
        }
        assertNull(verify(there).finding(), () -> String.valueOf(verify(there).finding()));
    }

    @Test
    void a_signature_that_a_backup_holds_cannot_be_fetched_again_after_it_is_restored() throws IOException {
        try (GovernedToken governed = new GovernedToken(here)) {
            Session officer = governed.officer();
            governed.apply(
                    officer,
                    GovernedToken.NEXT.replace("\"use-within\"", "\"same-signature\": \"again\", \"use-within\""),
                    governed.olga);
            governed.fixture.hsm.sessions().close(officer);
            Session session = governed.user();
            long key = governed.key(session, "key", "release");
            UUID request = refused(() -> governed.sign(session, key, "a file"));
            governed.approve(request, governed.alice);
            governed.approve(request, governed.bob);
            assertArrayEquals(governed.sign(session, key, "a file"), governed.sign(session, key, "a file"));
            backUp(governed.fixture, backup);
        }
        restore();
        try (HsmFixture fixture = new HsmFixture(there)) {
            Session session = fixture.login(fixture.hsm.slots().slotIds(true)[0]);
            long key = fixture.only(session, Cko.CKO_PRIVATE_KEY, "key");
            refused(() -> GovernedToken.sign(fixture, session, key, "a file"));
        }
    }

    @Test
    void an_approval_that_a_backup_holds_is_not_good_after_it_is_restored_and_the_restoring_is_to_be_reviewed()
            throws IOException {
        UUID approved;
        UUID token;
        try (GovernedToken governed = new GovernedToken(here)) {
            Session session = governed.user();
            long key = governed.key(session, "key", "release");
            approved = refused(() -> governed.sign(session, key, "a file"));
            governed.approve(approved, governed.alice);
            governed.approve(approved, governed.bob);
            token = governed.token;
            backUp(governed.fixture, backup);
            governed.sign(session, key, "a file");
        }
        restore();
        try (HsmFixture fixture = new HsmFixture(there)) {
            GovernanceService governance = fixture.hsm.governance();
            assertEquals(
                    RequestState.SUPERSEDED,
                    governance.request(token, approved).orElseThrow().state());
            Session session = fixture.login(fixture.hsm.slots().slotIds(true)[0]);
            long key = fixture.only(session, Cko.CKO_PRIVATE_KEY, "key");
            assertNotEquals(approved, refused(() -> GovernedToken.sign(fixture, session, key, "a file")));
            RequestRecord review = governance.requests(token).get(0);
            assertEquals(GovernedOperation.REVIEW, review.request().subject().operation());
            assertEquals("1 of officers", review.request().quorum().toString());
        }
        assertNull(verify(there).finding(), () -> String.valueOf(verify(there).finding()));
    }

    @Test
    void a_new_log_begins_that_names_the_old_one_which_can_still_be_verified() throws IOException {
        try (HsmFixture fixture = new HsmFixture(here)) {
            fixture.newToken("token");
            backUp(fixture, backup);
        }
        HsmRestore.Restored restored = restore();
        VerifyReport old = AuditService.verifyExport(
                List.of(restored.oldLog()), new AuditEvidence(keyOf(here), null, List.of()), count -> {});
        assertNull(old.finding());
        assertEquals(0L, old.macsCheckedFrom());
        assertEquals(restored.manifest().contents().records(), old.count());
        assertEquals(keyOf(there), restored.newKey());
        try (HsmAudit audit = HsmAudit.open(config(there))) {
            AuditEvent last = Objects.requireNonNull(audit.service()
                            .from(audit.service().last().orElseThrow())
                            .next()
                            .record())
                    .event();
            assertTrue(last.is(AuditAction.RESTORE));
            assertEquals(String.valueOf(old.log()), last.text("old-log").orElseThrow());
            assertEquals(old.count(), last.number("old-records").orElseThrow());
            assertEquals(
                    HexFormat.of().formatHex(old.headHash()),
                    last.text("old-head").orElseThrow());
            assertArrayEquals(restored.manifest().record().event().requestHash(), last.requestHash());
        }
    }

    private static Path keyOf(Path home) throws IOException {
        try (HsmAudit audit = HsmAudit.open(config(home))) {
            return Objects.requireNonNull(audit.service().keyFile());
        }
    }

    @Test
    void a_backup_opens_with_the_seal_key_of_its_store_alone() throws IOException {
        try (HsmFixture fixture = new HsmFixture(here)) {
            fixture.newToken("token");
            backUp(fixture, backup);
        }
        try (HsmFixture other = new HsmFixture(there)) {
            other.newToken("other");
        }
        Files.delete(there.resolve("store.db"));
        HsmException e = assertThrows(HsmException.class, this::restore);
        assertEquals(Fault.GENERAL_ERROR, e.fault());
        assertTrue(String.valueOf(e.getMessage()).contains("is not the one that"), e.getMessage());
        assertFalse(Files.exists(there.resolve("store.db")));
    }

    @Test
    void a_store_that_is_in_use_is_not_restored_over() throws IOException {
        try (HsmFixture fixture = new HsmFixture(here)) {
            fixture.newToken("token");
            backUp(fixture, backup);
        }
        restore();
        HsmException e = assertThrows(HsmException.class, this::restore);
        assertEquals(Fault.ARGUMENTS_BAD, e.fault());
        assertTrue(String.valueOf(e.getMessage()).contains("is in use"), e.getMessage());
        assertNull(verify(there).finding());
    }
}
