// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fixture.HsmFixture;

/** Writes backup files of stores that lie in home folders, and verifies their logs. */
public final class BackupFiles {
    public static final Progress UNSEEN = (done, total) -> {};

    private BackupFiles() {}

    public static HsmConfig config(Path home) {
        return HsmConfig.load(Map.of("HOME", home.toString(), "FERROHSM_STORE", "sqlite:" + home.resolve("store.db")));
    }

    public static Manifest backUp(HsmFixture fixture, Path file) {
        return fixture.hsm.backups().create(fixture.application, file, UNSEEN);
    }

    public static VerifyReport verify(Path home) {
        try (HsmAudit audit = HsmAudit.open(config(home))) {
            assertNull(audit.stateUnknown());
            return audit.service().verify(new AuditEvidence(audit.service().keyFile(), null, List.of()), count -> {});
        }
    }
}
