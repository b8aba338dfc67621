// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.service.GovernedToken.refused;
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
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.core.maintenance.BackupService;
import org.ferrohsm.core.seal.SealKeyFile;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {
    private static final Progress UNSEEN = (done, total) -> {};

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

    private static HsmConfig config(Path home) {
        return HsmConfig.load(Map.of("HOME", home.toString(), "FERROHSM_STORE", "sqlite:" + home.resolve("store.db")));
    }

    private static Manifest create(HsmFixture fixture, Path file) {
        return fixture.hsm.backups().create(fixture.application, file, UNSEEN);
    }

    private HsmRestore.Restored restore() throws IOException {
        Path seal = config(there).sealKeyFile();
        if (!Files.exists(seal)) {
            Files.createDirectories(Objects.requireNonNull(seal.getParent()));
            Files.copy(config(here).sealKeyFile(), seal, StandardCopyOption.COPY_ATTRIBUTES);
        }
        return new HsmRestore(config(there), "test").restore(backup, UNSEEN);
    }

    private static VerifyReport verify(Path home) {
        try (HsmAudit audit = HsmAudit.open(config(home))) {
            assertNull(audit.stateUnknown());
            return audit.service().verify(new AuditEvidence(audit.service().keyFile(), null, List.of()), count -> {});
        }
    }

    @Test
    void a_restored_store_has_the_same_keys_under_the_same_pins_and_policy() throws IOException {
        byte[] signature;
        try (GovernedToken governed = new GovernedToken(here)) {
            Session session = governed.user();
            long free = governed.key(session, "free", "");
            governed.key(session, "bound", "release");
            Manifest manifest = create(governed.fixture, backup);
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
            create(governed.fixture, backup);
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
            create(fixture, backup);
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
    void each_backup_takes_an_approval_where_the_policy_names_backups() {
        try (GovernedToken governed = new GovernedToken(here)) {
            Session officer = governed.officer();
            governed.apply(
                    officer,
                    GovernedToken.POLICY
                            .replace("\"version\": 1", "\"version\": 2")
                            .replace(
                                    "\"count\": 1}]},\n \"rules\"",
                                    "\"count\": 1}], \"operations\": [\"backup\"]},\n \"rules\""),
                    governed.olga);
            UUID request = refused(() -> create(governed.fixture, backup));
            assertFalse(Files.exists(backup));
            assertEquals(request, refused(() -> create(governed.fixture, backup)));
            governed.approve(request, governed.olga);
            create(governed.fixture, backup);
            assertEquals(RequestState.CONSUMED, governed.request(request).state());
            assertNotEquals(request, refused(() -> create(governed.fixture, folder.resolve("second"))));
        }
        assertNull(verify(here).finding(), () -> String.valueOf(verify(here).finding()));
    }

    @Test
    void a_backup_with_any_byte_changed_or_cut_off_is_refused() throws IOException {
        List<NoteKey> keys;
        try (HsmFixture fixture = new HsmFixture(here)) {
            fixture.newToken("token");
            create(fixture, backup);
            keys = fixture.hsm.checkpoints().publicKeys();
        }
        SealKeyFile seal = new SealKeyFile(config(here).sealKeyFile());
        BackupService.Checked whole = BackupService.check(backup, keys, seal, UNSEEN);
        assertNull(whole.unsigned());
        assertNull(whole.unopened());
        byte[] bytes = Files.readAllBytes(backup);
        int signatures = new String(bytes, ISO_8859_1).indexOf("\n\n\u00e2");
        Path changed = folder.resolve("changed");
        for (int i = 0; i < signatures; i += 3) {
            byte before = bytes[i];
            bytes[i] ^= 1;
            Files.write(changed, bytes);
            bytes[i] = before;
            assertThrows(HsmException.class, () -> Manifest.read(changed, UNSEEN), "byte " + i);
        }
        for (int length = 0; length < bytes.length; length += 97) {
            Files.write(changed, Arrays.copyOf(bytes, length));
            assertThrows(HsmException.class, () -> Manifest.read(changed, UNSEEN), "length " + length);
        }
        int inSignature = signatures + 120;
        bytes[inSignature] = (byte) (bytes[inSignature] == 'A' ? 'B' : 'A');
        Files.write(changed, bytes);
        HsmException e = assertThrows(HsmException.class, () -> BackupService.check(changed, keys, seal, UNSEEN));
        assertEquals(Fault.DATA_INVALID, e.fault());
    }

    @Test
    void a_backup_opens_with_the_seal_key_of_its_store_alone() throws IOException {
        try (HsmFixture fixture = new HsmFixture(here)) {
            fixture.newToken("token");
            create(fixture, backup);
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
            create(fixture, backup);
        }
        restore();
        HsmException e = assertThrows(HsmException.class, this::restore);
        assertEquals(Fault.ARGUMENTS_BAD, e.fault());
        assertTrue(String.valueOf(e.getMessage()).contains("is in use"), e.getMessage());
        assertNull(verify(there).finding());
    }
}
