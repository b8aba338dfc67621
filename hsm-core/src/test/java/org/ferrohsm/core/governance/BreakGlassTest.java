// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BreakGlassTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 2, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [
              {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
               "approvals": [{"group": "release", "count": 2}],
               "break-glass": {"approvals": [{"group": "officers", "count": 1}], "after": "PT1H"}}]}
            """;

    @TempDir
    Path folder;

    private final SteppedTime time = new SteppedTime();
    private GovernedToken governed;
    private Session session;
    private long key;

    @BeforeEach
    void open() {
        governed = new GovernedToken(new HsmFixture(folder, Map.of(), time, time::nanos));
        Session officer = governed.officer();
        governed.apply(officer, POLICY, governed.olga);
        governed.fixture.hsm.sessions().close(officer);
        session = governed.user();
        key = governed.key(session, "signing", "release");
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void one_officer_approves_in_an_emergency_once_the_request_has_waited() {
        UUID request = refused(() -> sign("fix"));
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.approve(request, governed.olga), "emergency");
        time.steps(Duration.ofHours(2));
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.approve(request, governed.olga), "emergency");
        time.passes(Duration.ofHours(1));
        assertEquals(
                RequestState.APPROVED, governed.approve(request, governed.olga).state());
        sign("fix");
        assertEquals(RequestState.CONSUMED, governed.request(request).state());
        assertTrue(
                governed.fixture.hsm.store().read(reader -> reader.audit(0, 1000)).stream()
                        .map(row -> new String(row.record(), StandardCharsets.ISO_8859_1))
                        .anyMatch(record -> record.contains("APPROVAL_USE") && record.contains("break-glass")),
                "the use is on record as one in an emergency");
    }

    @Test
    void who_should_have_approved_reviews_it_before_the_next_emergency() {
        UUID first = inEmergency("fix");
        sign("fix");
        List<RequestRecord> open = governed.governance().requests(governed.token);
        assertEquals(1, open.size());
        UUID review = open.get(0).request().id();
        assertEquals(GovernedOperation.REVIEW, open.get(0).request().subject().operation());
        assertTrue(String.valueOf(open.get(0).request().description()).contains(first.toString()));
        UUID second = refused(() -> sign("another fix"));
        time.passes(Duration.ofHours(1));
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.approve(second, governed.olga), "reviewed");
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.approve(review, governed.olga), "2 of release");
        governed.approve(review, governed.alice);
        governed.approve(review, governed.bob);
        governed.approve(second, governed.olga);
        sign("another fix");
    }

    @Test
    void the_removal_of_a_voter_does_not_turn_an_approval_into_an_emergency() {
        Voter both = new Voter("dora", "dora", Set.of("officers", "release"), Set.of());
        administer(officer -> governed.governance().enroll(officer, both.approver()));
        UUID request = refused(() -> sign("fix"));
        time.passes(Duration.ofMinutes(30));
        governed.approve(request, both);
        governed.approve(request, governed.bob);

        administer(officer -> governed.governance().remove(officer, "bob"));
        time.passes(Duration.ofMinutes(40));

        assertNotEquals(request, refused(() -> sign("fix")));
        assertEquals(RequestState.SUPERSEDED, governed.request(request).state());
    }

    @Test
    void an_open_review_does_not_keep_the_regular_quorum_from_voting() {
        Voter both = new Voter("dora", "dora", Set.of("officers", "release"), Set.of());
        administer(officer -> governed.governance().enroll(officer, both.approver()));
        inEmergency("fix");
        sign("fix");
        UUID request = refused(() -> sign("next"));
        time.passes(Duration.ofHours(1));

        assertEquals(RequestState.PENDING, governed.approve(request, both).state());
        assertEquals(
                RequestState.APPROVED, governed.approve(request, governed.bob).state());
    }

    private void administer(Consumer<Session> change) {
        governed.fixture.hsm.sessions().close(session);
        Session officer = governed.officer();
        governed.approve(refused(() -> change.accept(officer)), governed.olga);
        change.accept(officer);
        governed.fixture.hsm.sessions().close(officer);
        session = governed.user();
        key = session.access()
                .find(Template.builder().put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY).build())[0];
    }

    @Test
    void a_denial_in_the_meantime_ends_it() {
        UUID request = refused(() -> sign("fix"));
        governed.vote(request, governed.alice, Verdict.DENY);
        time.passes(Duration.ofHours(1));
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.approve(request, governed.olga), "denied");
    }

    @Test
    void two_who_should_approve_need_no_emergency_and_no_review() {
        UUID request = refused(() -> sign("fix"));
        governed.approve(request, governed.alice);
        governed.approve(request, governed.bob);
        sign("fix");
        assertTrue(governed.governance().requests(governed.token).isEmpty());
    }

    @Test
    void a_new_policy_does_not_end_a_review() {
        inEmergency("fix");
        sign("fix");
        governed.fixture.hsm.sessions().close(session);
        Session officer = governed.officer();
        governed.apply(officer, POLICY.replace("\"version\": 2", "\"version\": 3"), governed.olga);
        assertEquals(
                RequestState.PENDING,
                governed.governance().requests(governed.token).get(0).state());
    }

    @Test
    void an_emergency_that_comes_after_the_requests_end_is_refused_in_a_policy() {
        byte[] late = POLICY.replace("PT1H", "PT24H").getBytes(StandardCharsets.UTF_8);
        assertFault(Fault.ARGUMENTS_BAD, () -> governed.governance().check(late), "after the request expires");
    }

    private UUID inEmergency(String data) {
        UUID request = refused(() -> sign(data));
        time.passes(Duration.ofHours(1));
        governed.approve(request, governed.olga);
        return request;
    }

    private byte[] sign(String data) {
        return governed.sign(session, key, data);
    }
}
