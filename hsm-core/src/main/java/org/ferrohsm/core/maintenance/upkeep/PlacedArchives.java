// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.verify.AuditInputs;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.backup.ArchiveFile;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.maintenance.AuditService;

/** Verifies archives in a place, for a reader who may have no store. */
public final class PlacedArchives {
    private PlacedArchives() {}

    /** Verifies archives that follow each other as one log. */
    public static VerifyReport verify(Place place, List<ArchiveFile> files, List<NoteKey> checkpointKeys)
            throws IOException {
        List<AuditInputs.Input> inputs = new ArrayList<>();
        try {
            for (ArchiveFile file : files) {
                inputs.add(new AuditInputs.Input(file.nameIn(place), place.read(file.name())));
            }
            return AuditService.verifyExports(new AuditInputs(null, checkpointKeys, List.of(), inputs), seq -> {});
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            for (AuditInputs.Input input : inputs) {
                input.bytes().close();
            }
        }
    }
}
