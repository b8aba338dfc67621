// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.anchor.Anchors;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.restore.LaterChanges;
import org.ferrohsm.core.backup.restore.PlaceReader;
import org.ferrohsm.core.backup.restore.ScratchFolder;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.NamedCode;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.crypto.engine.Engines;
import org.jspecify.annotations.Nullable;

/**
 * What an anchor or another place says about the end of a restored log. A place cannot show by itself that its last files are gone.
 * No signature is checked: a false claim can only make somebody look for more.
 *
 * @param last the number of the last record that it knows; empty if it has none of this log, or was not read
 * @param unread why it was not read, or empty
 * @param changes those that a place has
 */
public record LaterRecords(
        String name, boolean isAnchor, OptionalLong last, String unread, Optional<LaterChanges> changes) {
    /** Asks the configured anchors, and the places other than {@code restored}. It never fails, because a restore must not depend on them. */
    static List<LaterRecords> ask(
            HsmConfig config, UUID log, long restoredRecords, String restored, SealKeySource seals, Path scratch) {
        List<LaterRecords> all = new ArrayList<>();
        for (String word : config.values().words(ConfigKey.AUDIT_ANCHORS)) {
            try {
                NamedCode.checkAnchors(config.values());
                Anchors.of(List.of(word), config.anchorSettings(new Engines(), Machine.clock()))
                        .forEach(anchor -> all.add(of(anchor, log, restoredRecords)));
            } catch (HsmException e) {
                all.add(unread("in audit.anchors", true, e.getMessage()));
            }
        }
        for (String word : config.values().words(ConfigKey.BACKUP_TO)) {
            String name = "in backup.to";
            try {
                Place place = BackupPlaces.of(config, word);
                name = place.name();
                if (!word.isEmpty() && !name.equals(restored)) {
                    try (ScratchFolder folder = new ScratchFolder(scratch)) {
                        LaterChanges later = new PlaceReader(place, seals, folder.path(), (done, total) -> {})
                                .later(log, restoredRecords);
                        OptionalLong last = later.last() < 0 ? OptionalLong.empty() : OptionalLong.of(later.last());
                        all.add(new LaterRecords(name, false, last, "", Optional.of(later)));
                    }
                }
            } catch (IOException | HsmException e) {
                all.add(unread(name, false, e.getMessage()));
            }
        }
        return all;
    }

    private static LaterRecords of(Anchor anchor, UUID log, long restoredRecords) {
        String origin = Checkpoints.origin(log);
        try {
            Optional<List<SignedNote>> notes = anchor.fetch(origin, restoredRecords);
            if (notes.isEmpty()) {
                return unread(anchor.name(), true, "it does not hand out its checkpoints");
            }
            OptionalLong last = notes.get().stream()
                    .mapToLong(note -> note.claimedSize(origin) - 1)
                    .filter(number -> number >= 0)
                    .max();
            return new LaterRecords(anchor.name(), true, last, "", Optional.empty());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unread(anchor.name(), true, "interrupted");
        } catch (AnchorException | HsmException e) {
            return unread(anchor.name(), true, e.getMessage());
        }
    }

    private static LaterRecords unread(String name, boolean isAnchor, @Nullable String why) {
        return new LaterRecords(name, isAnchor, OptionalLong.empty(), String.valueOf(why), Optional.empty());
    }
}
