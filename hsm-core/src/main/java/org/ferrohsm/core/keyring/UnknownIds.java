// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.named.NamedKeys;

/**
 * Records that a KMIP client has asked for a key that the token lacks, which is how a key that a restore has lost shows. So that no
 * client can fill the log, an id is named once an hour, and only so many are. The other requests are counted.
 */
final class UnknownIds {
    static final int MOST_NAMED = 200;
    private static final long WINDOW = Duration.ofHours(1).toMillis();

    private final Map<UUID, Long> named = new HashMap<>();

    /** Returns the refusal to be thrown. */
    static HsmException refuse(ClientCall caller, NamedKeys keys, UUID id) {
        AuditEvent.Builder event = AuditEvent.of(AuditAction.KEY_FETCH)
                .actor(caller.actor())
                .token(caller.token())
                .failed(Fault.KEY_HANDLE_INVALID)
                .detail("reason", "the client has no key with that id");
        if (caller.cache(UnknownIds.class, UnknownIds::new)
                .isNew(id, keys.clock().millis())) {
            event.object(id, 0);
        }
        keys.gate().refused(event);
        return Fault.KEY_HANDLE_INVALID.because("the client " + caller.client().name() + " has no key with that id");
    }

    private synchronized boolean isNew(UUID id, long now) {
        named.values().removeIf(time -> Math.abs(now - time) >= WINDOW);
        return named.size() < MOST_NAMED && named.putIfAbsent(id, now) == null;
    }
}
