// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.backup.continuous.StateEntries;

/**
 * A state that the store has had, and that its log lacks. No key works until a known history has it, or it is set aside.
 *
 * @param isCheckpoint whether the point has a root, and not a leaf hash
 * @param sentence what has shown it
 */
public record Trace(LogPoint point, boolean isCheckpoint, String sentence) implements StateEntries.Encodable {
    @Override
    public void write(DataOutput out) throws IOException {
        point.write(out);
        out.writeBoolean(isCheckpoint);
        out.writeUTF(sentence);
    }

    static Trace read(DataInput in) throws IOException {
        return new Trace(LogPoint.read(in), in.readBoolean(), in.readUTF());
    }
}
