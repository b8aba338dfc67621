// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps of the clock by an hour, forward and back, give nobody more time or more uses. */
class ClockStepsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 2, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [
              {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
               "approvals": [{"group": "release", "count": 2}], "decide-within": "PT30M", "use-within": "PT10M"},
              {"name": "burst", "keys": {"tags": ["burst"]}, "operations": ["sign"], "use-within": "PT10M",
               "approvals": [{"group": "release", "count": 1}], "activation": {"uses": 100}},
              {"name": "slow", "keys": {"tags": ["slow"]}, "operations": ["sign"],
               "rate": {"uses": 2, "per": "PT1H"}}]}
            """;

    @TempDir
    Path folder;

    private final SteppedTime time = new SteppedTime();
    private GovernedToken governed;
    private Session session;

    @BeforeEach
    void open() {
        governed = new GovernedToken(new HsmFixture(folder, Map.of(), time, time::nanos));
        Session officer = governed.officer();
        governed.apply(officer, POLICY, governed.olga);
        governed.fixture.hsm.sessions().close(officer);
        session = governed.user();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    private UUID pending(long key) {
        UUID request = refused(() -> governed.sign(session, key, "data"));
        governed.approve(request, governed.alice);
        return request;
    }

    @Test
    void a_request_expires_in_its_time_with_the_clock_set_back() {
        long key = governed.key(session, "signing", "release");
        UUID request = pending(key);
        time.steps(HOUR.negated());
        time.passes(Duration.ofMinutes(31));
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.approve(request, governed.bob), "has expired");
        assertEquals(RequestState.EXPIRED, governed.request(request).state());
        assertNotEquals(request, refused(() -> governed.sign(session, key, "data")));
    }

    @Test
    void a_request_that_a_step_forward_has_ended_does_not_come_back_with_the_clock() {
        long key = governed.key(session, "signing", "release");
        UUID request = pending(key);
        time.steps(HOUR);
        UUID next = refused(() -> governed.sign(session, key, "data"));
        assertNotEquals(request, next);
        time.steps(HOUR.negated());
        assertEquals(RequestState.EXPIRED, governed.request(request).state());
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.approve(request, governed.bob), "expired");
        time.passes(Duration.ofMinutes(31));
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.approve(next, governed.bob), "has expired");
    }

    @Test
    void an_approval_ends_in_its_time_with_the_clock_set_back() {
        long key = governed.key(session, "signing", "release");
        UUID request = pending(key);
        governed.approve(request, governed.bob);
        time.steps(HOUR.negated());
        time.passes(Duration.ofMinutes(11));
        assertNotEquals(request, refused(() -> governed.sign(session, key, "data")));
        assertEquals(RequestState.EXPIRED, governed.request(request).state());
    }

    @Test
    void an_approval_given_while_the_clock_was_forward_ends_in_its_time_with_the_clock_right_again() {
        long key = governed.key(session, "signing", "release");
        time.steps(HOUR);
        UUID request = pending(key);
        governed.approve(request, governed.bob);
        time.steps(HOUR.negated());
        time.passes(Duration.ofMinutes(11));
        assertNotEquals(request, refused(() -> governed.sign(session, key, "data")));
    }

    @Test
    void an_approval_may_still_be_used_within_its_time_whatever_a_step_back_says() {
        long key = governed.key(session, "signing", "release");
        UUID request = pending(key);
        governed.approve(request, governed.bob);
        time.steps(HOUR.negated());
        time.passes(Duration.ofMinutes(9));
        assertEquals(64, governed.sign(session, key, "data").length);
        assertEquals(RequestState.CONSUMED, governed.request(request).state());
    }

    @Test
    void an_activation_ends_in_its_time_with_the_clock_set_back_between_uses() {
        long key = governed.key(session, "b", "burst");
        UUID request = pending(key);
        for (int minute = 0; minute < 9; minute += 3) {
            governed.sign(session, key, "data " + minute);
            time.passes(Duration.ofMinutes(3));
            time.steps(HOUR.negated());
        }
        governed.sign(session, key, "the last");
        time.passes(Duration.ofMinutes(2));
        assertNotEquals(request, refused(() -> governed.sign(session, key, "too late")));
        assertEquals(RequestState.EXPIRED, governed.request(request).state());
    }

    @Test
    void a_rate_gives_no_more_uses_however_the_clock_steps() {
        long key = governed.key(session, "s", "slow");
        governed.sign(session, key, "one");
        governed.sign(session, key, "two");
        for (Duration step : new Duration[] {HOUR.negated(), HOUR, HOUR, HOUR, HOUR.negated()}) {
            time.steps(step);
            time.passes(Duration.ofMinutes(5));
            assertFault(Fault.FUNCTION_REJECTED, () -> governed.sign(session, key, "three"), "2 uses in PT1H");
        }
        time.passes(Duration.ofMinutes(36));
        governed.sign(session, key, "three");
    }
}
