// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.security.SecureRandom;
import java.util.Map;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * A store that was restored for a rehearsal. It sends nothing to webhooks, anchors, places or co-signers, whatever its configuration says. Its
 * mark is sealed for its own log, so that nobody can copy it into the real store and silence that.
 */
final class TrialCopy {
    private static final StoreEntry<byte[]> ENTRY = EntryKind.TRIAL_MARK.inStore();

    private TrialCopy() {}

    /** To be called when the new log has begun. */
    static void mark(StoreWriter tx, RootKey root, SecureRandom random) {
        new LogEntries(root.logKey(), random).save(tx, ENTRY, new byte[] {1});
    }

    /** The configuration that a store runs with. */
    static HsmConfig configOf(LayeredStore store, HsmConfig given, SecureRandom random) {
        LogEntries entries = new LogEntries(store.innerKey().logKey(), random);
        return store.read(tx -> entries.load(tx, ENTRY)).isPresent()
                ? given.forTrial(Map.of(ConfigKey.AUDIT_ANCHORS, "", ConfigKey.BACKUP_TO, ""))
                : given;
    }

    /** A rehearsal leaves nothing in the folders of the real store. */
    static HsmConfig withFilesBesideStore(HsmConfig config) {
        return config.storeFile()
                .map(file -> file.toAbsolutePath().resolveSibling("").toString())
                .map(folder -> config.forTrial(
                        Map.of(ConfigKey.AUDIT_KEY_FOLDER, folder, ConfigKey.AUDIT_ANCHOR_FOLDER, folder)))
                .orElse(config);
    }
}
