// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.ferrohsm.crypto.primitive.HostJce;

/** A SHA-256 hash that can be compared with {@code equals}. */
record Digest(String hex) implements StateEntries.Encodable {
    private static final int LENGTH = 32;

    /** The all-zero digest, which a change note uses for a removed row. */
    static final Digest NONE = wrap(new byte[LENGTH]);

    static Digest wrap(byte[] hash) {
        return new Digest(HexFormat.of().formatHex(hash));
    }

    static Digest of(byte[]... parts) {
        MessageDigest digest = HostJce.sha256();
        for (byte[] part : parts) {
            digest.update(part);
        }
        return wrap(digest.digest());
    }

    byte[] bytes() {
        return HexFormat.of().parseHex(hex);
    }

    @Override
    public void write(DataOutput out) throws IOException {
        out.write(bytes());
    }

    static Digest read(DataInput in) throws IOException {
        byte[] hash = new byte[LENGTH];
        in.readFully(hash);
        return wrap(hash);
    }
}
