// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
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
 * @param isOwn whether the history has had that state. If not, it has taken the chain's changes, or set them aside
 */
public record ChainEnd(String chain, long number, LogPoint point, boolean isOwn) {
    /** The furthest end of each chain, in the order of their names. */
    public static NavigableMap<String, ChainEnd> byChain(Stream<ChainEnd> ends) {
        return ends.collect(Collectors.toMap(
                ChainEnd::chain, end -> end, (one, other) -> one.number >= other.number ? one : other, TreeMap::new));
    }

    public void write(DataOutput out) throws IOException {
        out.writeUTF(chain);
        out.writeLong(number);
        point.write(out);
        out.writeBoolean(isOwn);
    }

    public static ChainEnd read(DataInput in) throws IOException {
        return new ChainEnd(in.readUTF(), in.readLong(), LogPoint.read(in), in.readBoolean());
    }
}
