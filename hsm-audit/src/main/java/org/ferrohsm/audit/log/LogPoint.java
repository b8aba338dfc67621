// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HexFormat;
import org.ferrohsm.audit.tlog.TreeHash;

/**
 * A state of a log, in any of its histories.
 *
 * @param hash in hexadecimal: the leaf hash of the last of {@code count} records or, for a checkpoint, the root of all
 */
public record LogPoint(long count, String hash) {
    public static final LogPoint START = of(0, new byte[TreeHash.LENGTH]);

    public static LogPoint of(long count, byte[] hash) {
        return new LogPoint(count, HexFormat.of().formatHex(hash));
    }

    public static LogPoint of(AuditHead head) {
        return of(head.count(), head.last());
    }

    public byte[] bytes() {
        return HexFormat.of().parseHex(hash);
    }

    public void write(DataOutput out) throws IOException {
        out.writeLong(count);
        out.write(bytes());
    }

    public static LogPoint read(DataInput in) throws IOException {
        long count = in.readLong();
        byte[] hash = new byte[TreeHash.LENGTH];
        in.readFully(hash);
        return of(count, hash);
    }
}
