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

/** The store's description of a backup chain that it has written to a backup place. */
record Chain(Start start, End end) implements StateEntries.Encodable {
    /**
     * Describes the full backup with which the chain begins.
     *
     * @param change the number of the last change note that the backup covers
     * @param root the hash of the store's entry {@code root}, which is the sealed root key
     * @param seals a hash of each seal that opens the backup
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
     * Describes the last file of the chain.
     *
     * @param bytes the total size of all files of the chain
     * @param records the length of the audit log at the end of the file
     * @param leaf the leaf hash of the last audit record
     * @param change the number of the last change note that the file covers
     */
    record End(long number, Digest file, long bytes, long millis, long records, Digest leaf, long change) {
        /**
         * Whether the store's audit log contains the chain's last record. It does not if, for example, the store is a
         * copy or has been rolled back.
         */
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
