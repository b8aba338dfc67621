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
 * A chain that a history has accounted for, up to one of its files.
 *
 * @param chain {@code LOG/CHAIN}
 * @param point the state of the log in that file
 */
public record ChainEnd(String chain, long number, LogPoint point, Kind kind) {
    /** How the history is related to the chain. */
    public enum Kind {
        /** The chain has another history, of which no change has been set aside. */
        OTHER,
        /** The history has had that state. */
        OWN,
        /** The chain has another history, which has been set aside as a whole or in part. */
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

    /** The furthest end of each chain, in the order of their names. */
    public static NavigableMap<String, ChainEnd> byChain(Stream<ChainEnd> ends) {
        return ends.collect(Collectors.toMap(ChainEnd::chain, end -> end, ChainEnd::further, TreeMap::new));
    }

    /** Taking a chain's later files does not take what was set aside of its earlier ones. */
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
