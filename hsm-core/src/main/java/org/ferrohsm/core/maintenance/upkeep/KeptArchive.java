// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.ferrohsm.core.backup.continuous.StateEntries;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * An archive, or the ZIP file beside one, that the store has put into its places.
 *
 * @param sha256 in hex
 * @param lostMillis when it was first found in none of them; 0 while one has it
 */
record KeptArchive(String name, long size, String sha256, long lostMillis) implements StateEntries.Encodable {
    private static final StoreEntry<List<KeptArchive>> ENTRY =
            EntryKind.KEPT_ARCHIVES.inStore().as(StateEntries.listCodec(archive -> archive, KeptArchive::read));

    /** Reads a file to its end, and closes it. */
    static KeptArchive of(String name, InputStream content) throws IOException {
        MessageDigest digest = HostJce.sha256();
        try (InputStream in = new DigestInputStream(content, digest)) {
            long size = in.transferTo(OutputStream.nullOutputStream());
            return new KeptArchive(name, size, HexFormat.of().formatHex(digest.digest()), 0);
        }
    }

    /** Reads all of it back. */
    boolean isIntactIn(Place place) throws IOException {
        return of(name, place.read(name)).sha256.equals(sha256);
    }

    KeptArchive lostSince(long millis) {
        return new KeptArchive(name, size, sha256, millis);
    }

    /** Oldest first. */
    static List<KeptArchive> load(StateEntries entries, StoreReader tx) {
        return entries.load(tx, ENTRY).orElseGet(ArrayList::new);
    }

    static void change(StateEntries entries, StoreWriter tx, Consumer<List<KeptArchive>> change) {
        List<KeptArchive> all = load(entries, tx);
        change.accept(all);
        entries.save(tx, ENTRY, all);
    }

    @Override
    public void write(DataOutput out) throws IOException {
        out.writeUTF(name);
        out.writeLong(size);
        out.writeUTF(sha256);
        out.writeLong(lostMillis);
    }

    private static KeptArchive read(DataInput in) throws IOException {
        return new KeptArchive(in.readUTF(), in.readLong(), in.readUTF(), in.readLong());
    }
}
