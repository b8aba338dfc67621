// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Arrays;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;

/**
 * What the log last said about a token.
 *
 * @param stateRoot its state root; empty if the log has none
 * @param change the number of the last change to its governance; 0 if there was none
 * @param changeSeq the record of that change
 */
public record TokenSummary(byte[] stateRoot, long change, long changeSeq) {
    /** The detail that numbers the changes to a token's governance. */
    public static final String CHANGE = "governance";

    /** The detail in which TOKEN_STATE repeats that number. */
    public static final String LAST_CHANGE = "last-change";

    /** That of a token about which the log says nothing. */
    public static final TokenSummary NONE = new TokenSummary(new byte[0], 0, 0);

    private static final String LAST_CHANGE_SEQ = "last-change-record";

    /** The summary after one more record about the token. */
    public TokenSummary after(AuditRecord record) {
        AuditEvent event = record.event();
        if (event.is(AuditAction.TOKEN_DESTROY) && event.result().equals(AuditEvent.OK)) {
            return NONE;
        }
        byte[] root = Objects.requireNonNullElse(event.stateRoot(), stateRoot);
        if (event.is(AuditAction.TOKEN_STATE)) {
            return new TokenSummary(
                    root,
                    event.number(LAST_CHANGE).orElse(0),
                    event.number(LAST_CHANGE_SEQ).orElse(0));
        }
        OptionalLong number = event.number(CHANGE);
        return new TokenSummary(root, number.orElse(change), number.isPresent() ? record.seq() : changeSeq);
    }

    public boolean isEmpty() {
        return stateRoot.length == 0 && change == 0;
    }

    /** The record that carries this summary into a new segment. */
    AuditEvent event(UUID token) {
        AuditEvent.Builder event = AuditEvent.of(AuditAction.TOKEN_STATE).token(token);
        if (stateRoot.length > 0) {
            event.stateRoot(stateRoot);
        }
        if (change > 0) {
            event.detail(LAST_CHANGE, change).detail(LAST_CHANGE_SEQ, changeSeq);
        }
        return event.build();
    }

    boolean isSameAs(TokenSummary other) {
        return change == other.change && changeSeq == other.changeSeq && Arrays.equals(stateRoot, other.stateRoot);
    }
}
