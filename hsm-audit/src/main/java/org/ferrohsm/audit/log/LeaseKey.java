// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Objects;
import java.util.UUID;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.jspecify.annotations.Nullable;

/**
 * What one usage lease covers.
 *
 * @param actor who uses the key
 * @param session in which session, not negative
 * @param token the key's token
 * @param object the key
 * @param objectVersion its version
 * @param operation what for: SIGN, DECRYPT ...
 * @param mechanism CKM_*
 */
public record LeaseKey(
        Actor actor, long session, UUID token, UUID object, long objectVersion, AuditAction operation, long mechanism) {

    /** From what tells leases apart; it is asked for at every use of a key. */
    @Override
    public int hashCode() {
        long bits = (session * 0x9E3779B97F4A7C15L)
                ^ object.getLeastSignificantBits()
                ^ object.getMostSignificantBits()
                ^ (mechanism << 8)
                ^ operation.hashCode();
        return Long.hashCode(bits * 0xBF58476D1CE4E5B9L);
    }

    /** Written out, because a record's own equals is slow until Java has compiled it. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LeaseKey that
                && session == that.session
                && objectVersion == that.objectVersion
                && mechanism == that.mechanism
                && operation == that.operation
                && object.equals(that.object)
                && token.equals(that.token)
                && Objects.equals(actor, that.actor);
    }

    /** An event about what this covers. */
    AuditEvent.Builder event(AuditAction action) {
        return AuditEvent.of(action)
                .actor(actor)
                .session(session)
                .token(token)
                .object(object, objectVersion)
                .mechanism(mechanism);
    }
}
