// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.core.ChildJvm;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.seal.rotation.Rotations;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A token that the first release governed keeps its counts and loses its open requests, also where a process was killed as it
 * took it over.
 */
@Tag("slow")
@Tag("one-jdk")
class FirstGovernanceTest {
    @TempDir
    Path folder;

    private void assertGoesOn() throws IOException {
        UUID approved = FirstGovernance.approved();
        try (HsmFixture fixture = FirstGovernance.open(folder)) {
            Session session = fixture.login(0);
            UUID token = session.access().token();
            var governance = fixture.hsm.governance();
            assertEquals(List.of(), governance.requests(token));
            assertEquals(RequestState.SUPERSEDED, governance.standing(token, approved));
            long release = fixture.only(session, Cko.CKO_PRIVATE_KEY, "release");
            assertNotEquals(approved, refused(() -> GovernedToken.sign(fixture, session, release, "approved once")));
            long limited = fixture.only(session, Cko.CKO_PRIVATE_KEY, "limited");
            GovernedToken.sign(fixture, session, limited, "two");
            assertFault(
                    Fault.FUNCTION_REJECTED,
                    () -> GovernedToken.sign(fixture, session, limited, "three"),
                    "allows 2 uses");
        }
        try (HsmAudit audit = HsmAudit.open(HsmConfig.load(
                Map.of("HOME", folder.toString(), "FERROHSM_STORE", "sqlite:" + folder.resolve("store.db"))))) {
            assertTrue(audit.service()
                    .verify(new AuditEvidence(audit.service().keyFile(), null, List.of()), count -> {})
                    .isOk());
        }
    }

    @Test
    void what_was_counted_still_is() throws IOException {
        FirstGovernance.unpack(folder);
        assertGoesOn();
    }

    @Test
    void it_still_is_under_a_new_root_key() throws IOException {
        FirstGovernance.unpack(folder);
        try (HsmFixture fixture = FirstGovernance.open(folder)) {
            Rotations.rotate(
                    (LayeredStore) fixture.hsm.store().raw(),
                    fixture.hsm.config().seals());
        }
        assertGoesOn();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void and_so_it_is_after_kill_9(int results) throws IOException, InterruptedException {
        FirstGovernance.unpack(folder);
        Process child = ChildJvm.start(TakingOverChild.class, folder.toString());
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(child.getInputStream(), StandardCharsets.US_ASCII))) {
            for (int i = 0; i <= results; i++) {
                assertEquals(Integer.toString(i), lines.readLine());
            }
            child.toHandle().destroyForcibly();
            child.waitFor();
        }
        assertGoesOn();
    }
}
