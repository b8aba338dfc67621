// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.ferrohsm.core.backup.BackupFiles.UNSEEN;
import static org.ferrohsm.core.backup.BackupFiles.backUp;
import static org.ferrohsm.core.backup.BackupFiles.config;
import static org.ferrohsm.core.backup.BackupFiles.verify;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.maintenance.BackupService;
import org.ferrohsm.core.seal.SealKeyFile;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {
    @TempDir
    Path folder;

    private Path here;
    private Path backup;

    @BeforeEach
    void makeFolders() throws IOException {
        here = Files.createDirectory(folder.resolve("here"));
        backup = folder.resolve("all.backup");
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
                                    "\"count\": 1}], \"backups\": \"approve\"},\n \"rules\""),
                    governed.olga);
            UUID request = refused(() -> backUp(governed.fixture, backup));
            assertFalse(Files.exists(backup));
            assertEquals(request, refused(() -> backUp(governed.fixture, backup)));
            governed.approve(request, governed.olga);
            backUp(governed.fixture, backup);
            assertEquals(RequestState.CONSUMED, governed.request(request).state());
            assertNotEquals(request, refused(() -> backUp(governed.fixture, folder.resolve("second"))));
        }
        assertNull(verify(here).finding(), () -> String.valueOf(verify(here).finding()));
    }

    @Test
    void a_backup_with_any_byte_changed_or_cut_off_is_refused() throws IOException {
        List<NoteKey> keys;
        try (HsmFixture fixture = new HsmFixture(here)) {
            fixture.newToken("token");
            backUp(fixture, backup);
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
}
