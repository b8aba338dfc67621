// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.store.api.StoreReader;

/** What the store knows of a chain that it has written to a place. */
record Chain(Start start, End end) implements StateEntries.Encodable {
    /**
     * Its full backup.
     *
     * @param change the last note that it covers
     * @param root the hash of the store's entry {@code root}
     * @param seals the hash of each seal
     */
    record Start(
            ChainFile file,
            UUID backup,
            long millis,
            long bytes,
            UUID journal,
            long change,
            Digest root,
            List<Digest> seals) {}

    /**
     * Its last file.
     *
     * @param bytes of all its files
     * @param records the length of the log
     * @param leaf the leaf hash of the last record
     * @param change the last note that it covers
     */
    record End(long number, Digest file, long bytes, long millis, long records, Digest leaf, long change) {
        /** Whether the store's log has the last record. If not, the store is a copy or has been put back. */
        boolean isIn(StoreReader tx) {
            return tx.audit(records - 1, 1).stream()
                    .anyMatch(row -> Digest.wrap(TreeHash.leaf(row.record())).equals(leaf));
        }
    }

    ChainFile file(long number) {
        return start.file.at(number);
    }

    String prefix() {
        return start.file.prefix();
    }

    ChainEnd asEnd() {
        return new ChainEnd(
                start.file.log() + "/" + start.file.chain(),
                end.number,
                new LogPoint(end.records, end.leaf.hex()),
                ChainEnd.Kind.OWN);
    }

    boolean isSame(Chain other) {
        return start.file.equals(other.start.file);
    }

    @Override
    public void write(DataOutput out) throws IOException {
        out.writeUTF(start.file.name());
        StateEntries.write(out, start.backup);
        out.writeLong(start.millis);
        out.writeLong(start.bytes);
        StateEntries.write(out, start.journal);
        out.writeLong(start.change);
        start.root.write(out);
        StateEntries.write(out, start.seals);
        out.writeLong(end.number);
        end.file.write(out);
        out.writeLong(end.bytes);
        out.writeLong(end.millis);
        out.writeLong(end.records);
        end.leaf.write(out);
        out.writeLong(end.change);
    }

    static Chain read(DataInput in) throws IOException {
        return new Chain(
                new Start(
                        ChainFile.parse(in.readUTF()).orElseThrow(IOException::new),
                        StateEntries.uuid(in),
                        in.readLong(),
                        in.readLong(),
                        StateEntries.uuid(in),
                        in.readLong(),
                        Digest.read(in),
                        StateEntries.list(in, Digest::read)),
                new End(
                        in.readLong(),
                        Digest.read(in),
                        in.readLong(),
                        in.readLong(),
                        in.readLong(),
                        Digest.read(in),
                        in.readLong()));
    }
}
