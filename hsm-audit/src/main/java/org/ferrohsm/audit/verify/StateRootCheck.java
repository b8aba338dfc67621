// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.verify.VerifyReport.Defect;

/** Each token is in the state that the last record about it tells of. */
final class StateRootCheck {
    private record Logged(long seq, byte[] root) {}

    /** How many of the latest states are remembered, to tell an old store from a changed one. */
    private static final int MAX_EARLIER = 65_536;

    private final Map<UUID, Logged> last = new HashMap<>();
    private final Map<ByteBuffer, Long> earlier = new RecentMap<>(MAX_EARLIER, (root, seq) -> {});

    void see(AuditRecord record, Findings findings) {
        AuditEvent event = record.event();
        UUID token = event.token();
        if (token == null) {
            return;
        }
        byte[] root = event.stateRoot();
        if (event.is(AuditAction.TOKEN_DESTROY) && event.result().equals(AuditEvent.OK)) {
            last.remove(token);
        } else if (root != null) {
            Logged before = last.put(token, new Logged(record.seq(), root));
            if (event.is(AuditAction.TOKEN_STATE) && before != null && !Arrays.equals(before.root, root)) {
                findings.add(new Defect(
                        Damage.STATE_ROOT_MISMATCH,
                        record.seq(),
                        "it does not repeat the state in record " + before.seq));
            }
            earlier.put(ByteBuffer.wrap(root), record.seq());
        }
    }

    /** Compares with the store's roots; {@code nextSeq} stands for a record that should be there and is not. */
    void compare(Map<UUID, byte[]> stored, long nextSeq, Findings findings) {
        for (Map.Entry<UUID, Logged> entry : last.entrySet()) {
            Logged logged = entry.getValue();
            byte[] root = stored.get(entry.getKey());
            Long seq = root == null ? null : earlier.get(ByteBuffer.wrap(root));
            if (seq != null && seq < logged.seq) {
                findings.add(new Defect(
                        Damage.STORE_ROLLED_BACK,
                        logged.seq,
                        "token " + entry.getKey() + " is back in the state of record " + seq));
            } else if (!Arrays.equals(logged.root, root)) {
                findings.add(new Defect(
                        Damage.STATE_ROOT_MISMATCH,
                        logged.seq,
                        "token " + entry.getKey() + " is not in the state that this record describes"));
            }
        }
        for (UUID token : stored.keySet()) {
            if (!last.containsKey(token)) {
                findings.add(
                        new Defect(Damage.STATE_ROOT_MISMATCH, nextSeq, "the log has no state for token " + token));
            }
        }
    }
}
