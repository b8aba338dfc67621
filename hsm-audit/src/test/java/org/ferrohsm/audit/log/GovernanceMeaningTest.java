// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import static org.ferrohsm.audit.log.AuditFixture.hash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.verify.Damage;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Genuine records of approvals that cannot have been. */
class GovernanceMeaningTest {
    @TempDir
    Path folder;

    private final List<AuditEvent> events = new ArrayList<>();
    private int change;

    private AuditEvent.Builder about(AuditAction action, String request) {
        return AuditEvent.of(action)
                .token(AuditFixture.TOKEN)
                .requestHash(hash(1))
                .approvalHash(hash(2))
                .detail("request", request);
    }

    private void changed(AuditEvent.Builder event) {
        events.add(event.detail("governance", ++change).build());
    }

    private void opened() {
        changed(about(AuditAction.APPROVAL_REQUEST, "r").detail("quorum", "1 of officers, 1 of release"));
    }

    private void voted(AuditAction action, String approver, String person, String state) {
        changed(about(action, "r").actor(approver).detail("person", person).detail("state", state));
    }

    private void approved() {
        opened();
        voted(AuditAction.APPROVAL_APPROVE, "alice", "alice", "pending");
        voted(AuditAction.APPROVAL_APPROVE, "bob", "bob", "approved");
    }

    private void done() {
        events.add(AuditEvent.of(AuditAction.SIGN)
                .token(AuditFixture.TOKEN)
                .approvalHash(hash(2))
                .build());
    }

    private void used(long left) {
        changed(about(AuditAction.APPROVAL_USE, "r").detail("uses-left", left));
    }

    private VerifyReport verify() {
        try (TokenStore store = Stores.open("memory:");
                AuditLog log = AuditLog.open(store, AuditFixture.settings(folder), Tape.EPOCH)) {
            log.append(events);
            return AuditFixture.verify(store, Tape.EPOCH, null);
        }
    }

    private void assertFoundAtTheLast() {
        VerifyReport report = verify();
        assertNotNull(report.finding(), "nothing was found");
        assertEquals(
                Damage.GOVERNANCE_INCONSISTENT + " " + events.size(),
                report.finding().damage() + " " + report.finding().seq(),
                report.finding().detail());
        assertEquals(67, report.exitCode());
    }

    @Test
    void a_request_that_goes_its_way_is_right() {
        approved();
        done();
        used(1);
        done();
        used(0);
        assertNull(verify().finding());
    }

    @Test
    void a_change_of_governance_that_is_missing_is_found() {
        opened();
        change++;
        voted(AuditAction.APPROVAL_APPROVE, "alice", "alice", "pending");
        assertFoundAtTheLast();
    }

    @Test
    void an_approval_by_fewer_persons_than_it_takes_is_found() {
        opened();
        voted(AuditAction.APPROVAL_APPROVE, "alice", "alice", "pending");
        voted(AuditAction.APPROVAL_APPROVE, "alice-2", "alice", "approved");
        assertFoundAtTheLast();
    }

    @Test
    void a_use_before_the_approval_is_found() {
        opened();
        voted(AuditAction.APPROVAL_APPROVE, "alice", "alice", "pending");
        used(0);
        assertFoundAtTheLast();
    }

    @Test
    void a_use_that_did_nothing_is_found() {
        approved();
        used(0);
        assertFoundAtTheLast();
    }

    @Test
    void a_second_use_of_one_approval_is_found() {
        approved();
        done();
        used(0);
        done();
        assertFoundAtTheLast();
    }

    @Test
    void a_count_of_uses_that_does_not_fall_is_found() {
        approved();
        done();
        used(2);
        done();
        used(2);
        assertFoundAtTheLast();
    }

    @Test
    void a_deed_by_an_approval_that_nobody_gave_is_found() {
        opened();
        done();
        assertFoundAtTheLast();
    }

    @Test
    void a_vote_after_the_end_is_found() {
        opened();
        voted(AuditAction.APPROVAL_DENY, "alice", "alice", "denied");
        voted(AuditAction.APPROVAL_APPROVE, "bob", "bob", "pending");
        assertFoundAtTheLast();
    }

    @Test
    void a_revocation_ends_an_approval() {
        approved();
        voted(AuditAction.APPROVAL_REVOKE, "bob", "bob", "revoked");
        done();
        assertFoundAtTheLast();
    }

    @Test
    void a_vote_with_other_digests_or_on_a_request_that_was_never_opened_is_found() {
        opened();
        changed(AuditEvent.of(AuditAction.APPROVAL_APPROVE)
                .token(AuditFixture.TOKEN)
                .actor("alice")
                .requestHash(hash(1))
                .approvalHash(hash(3))
                .detail("request", "r"));
        assertFoundAtTheLast();
        events.clear();
        change = 0;
        voted(AuditAction.APPROVAL_APPROVE, "alice", "alice", "pending");
        assertFoundAtTheLast();
    }
}
