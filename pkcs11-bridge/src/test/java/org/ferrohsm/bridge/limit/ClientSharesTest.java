// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.UUID;
import org.ferrohsm.core.boot.DaemonSettings;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.wire.Call;
import org.junit.jupiter.api.Test;

/** The clients of an HTTP service, which are all one user to the daemon. */
class ClientSharesTest {
    private final User user = new User(
            new Quota("uid:990", 1 << 20, 1 << 20, false),
            new DaemonSettings.UserLimits(8, 1, 1, 8),
            new ProcessorShares(2, () -> 0).add(),
            2,
            () -> 0);

    @Test
    void one_client_can_cause_a_quarter_of_the_records() {
        UUID token = new UUID(1, 2);
        for (int i = 0; i < 2; i++) {
            user.requireRoom(token, "client:greedy");
            user.recorded(token, "client:greedy");
        }
        assertThrows(HsmException.class, () -> user.requireRoom(token, "client:greedy"));
        user.requireRoom(token, "client:modest");
        user.requireRoom(Call.C_Administer, true);
    }

    @Test
    void a_slow_call_moves_to_the_queue_for_key_generation() {
        try (Throttle throttle = user.throttle(() -> false)) {
            throttle.admit(Call.C_Administer, true);
            RunningCall.slow();
            assertEquals(4, user.queue(Call.C_Sign).availablePermits());
            assertEquals(0, user.queue(Call.C_GenerateKey).availablePermits());
        }
        assertEquals(1, user.queue(Call.C_GenerateKey).availablePermits());
    }

    @Test
    void a_clients_slow_calls_queue_among_themselves_first() {
        UUID token = new UUID(1, 2);
        try (Throttle throttle = user.throttle(() -> false)) {
            throttle.admit(Call.C_Administer, true);
            RunningCall.actFor(token, "client:greedy");
            RunningCall.slow();
            assertEquals(0, user.slowQueue(token, "client:greedy").availablePermits());
            assertEquals(1, user.slowQueue(token, "client:modest").availablePermits());
            throttle.suspend();
            throttle.admit(Call.C_Administer, true);
            RunningCall.slow();
            assertEquals(1, user.slowQueue(token, "client:greedy").availablePermits());
        }
    }
}
