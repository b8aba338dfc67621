// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.backup.continuous.StateEntries;

/**
 * Evidence of another history: a state that the audit log once had, and that the store's log does not contain. No key
 * works until the records of a known history explain it, or an operator sets it aside.
 *
 * @param isCheckpoint whether the point's hash is a checkpoint's root hash, and not the leaf hash of the last record
 * @param sentence a description of the evidence, for messages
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
