// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogPoint;

/**
 * A position in a backup chain, up to which a history of the store has accounted for that chain. "Accounted for" means
 * that the files up to this one belong to the history itself, or to another history that it has merged or set aside.
 *
 * @param chain the chain's folder, {@code LOG/CHAIN}
 * @param number the number of the last file that is accounted for
 * @param point the state of the audit log at the end of that file
 */
public record ChainEnd(String chain, long number, LogPoint point, Kind kind) {
    /** How the backup chain relates to the history that has accounted for it. */
    public enum Kind {
        /** The chain belongs to another history, and none of its changes has been set aside. */
        OTHER,
        /** The chain belongs to this history, whose audit log has passed through that state. */
        OWN,
        /** The chain belongs to another history, whose changes have been set aside in whole or in part. */
        SET_ASIDE
    }

    /** The kinds, in the order of their stored numbers. */
    private static final List<Kind> KINDS = List.of(Kind.OTHER, Kind.OWN, Kind.SET_ASIDE);

    public boolean isOwn() {
        return kind == Kind.OWN;
    }

    public ChainEnd setAside() {
        return new ChainEnd(chain, number, point, Kind.SET_ASIDE);
    }

    /** Returns the furthest position in each backup chain, sorted by the chain's name. */
    public static NavigableMap<String, ChainEnd> byChain(Stream<ChainEnd> ends) {
        return ends.collect(Collectors.toMap(ChainEnd::chain, end -> end, ChainEnd::further, TreeMap::new));
    }

    /**
     * Returns the further of two positions in one chain. If the further one was merged and the earlier one was set
     * aside, the result counts as set aside: merging later files does not bring back the changes that were set aside in
     * earlier ones.
     */
    private ChainEnd further(ChainEnd other) {
        ChainEnd last = number >= other.number ? this : other;
        return last.kind == Kind.OTHER && (kind == Kind.SET_ASIDE || other.kind == Kind.SET_ASIDE)
                ? last.setAside()
                : last;
    }

    public void write(DataOutput out) throws IOException {
        out.writeUTF(chain);
        out.writeLong(number);
        point.write(out);
        out.writeByte(KINDS.indexOf(kind));
    }

    public static ChainEnd read(DataInput in) throws IOException {
        return new ChainEnd(in.readUTF(), in.readLong(), LogPoint.read(in), kind(in.readUnsignedByte()));
    }

    private static Kind kind(int number) throws IOException {
        if (number >= KINDS.size()) {
            throw new IOException("a chain's end has the unknown kind " + number);
        }
        return KINDS.get(number);
    }
}
