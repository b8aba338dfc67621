// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.security.MessageDigestSpi;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An engine that answers wrongly. The JDK has no RIPEMD-160, so one in a provider with a JDK name takes precedence. */
class ErrorStateTest {
    private static final Provider REAL = Security.getProvider("SunRsaSign");
    private static final int POSITION = List.of(Security.getProviders()).indexOf(REAL) + 1;
    private static final MechanismCall ECDSA = MechanismCall.of(Ckm.CKM_ECDSA);
    private static final MechanismCall RIPEMD = MechanismCall.of(Ckm.CKM_RIPEMD160);

    @TempDir
    Path folder;

    public static final class Zeros extends MessageDigestSpi {
        @Override
        protected void engineUpdate(byte input) {}

        @Override
        protected void engineUpdate(byte[] input, int offset, int length) {}

        @Override
        protected byte[] engineDigest() {
            return new byte[20];
        }

        @Override
        protected void engineReset() {}
    }

    @SuppressWarnings("serial")
    private static final class Wrong extends Provider {
        Wrong() {
            super(REAL.getName(), "1", "answers wrongly");
            put("MessageDigest.RIPEMD160", Zeros.class.getName());
        }
    }

    @BeforeEach
    void breakEngine() {
        Security.removeProvider(REAL.getName());
        Security.addProvider(new Wrong());
    }

    @AfterEach
    void mendEngine() {
        Security.removeProvider(REAL.getName());
        Security.insertProviderAt(REAL, POSITION);
    }

    @Test
    void a_wrong_answer_stops_every_call_until_a_restart_and_loses_no_key() {
        long slot;
        try (HsmFixture fixture = new HsmFixture(folder)) {
            HsmRuntime hsm = fixture.hsm;
            List<String> log = new ArrayList<>();
            hsm.engines().errorState().reportTo(log::add);
            slot = fixture.newToken("stopped", Profile.COMPAT);
            Session session = fixture.login(slot);
            long key = fixture.ecPair(session, "kept", true).privateKey();
            hsm.crypto().signInit(session, ECDSA, key);
            Administration admin = new LocalAdministration(hsm, fixture.application).operations();

            assertFault(Fault.DEVICE_ERROR, () -> hsm.crypto().digestInit(session, RIPEMD));

            assertFault(Fault.DEVICE_ERROR, () -> hsm.crypto().sign(session, new byte[32], 64));
            assertFault(Fault.DEVICE_ERROR, () -> hsm.crypto().signInit(session, ECDSA, key));
            assertFault(Fault.DEVICE_ERROR, () -> hsm.crypto().random(session, 8));
            assertFault(Fault.DEVICE_ERROR, () -> hsm.objects().search(session, Template.EMPTY));
            assertFault(Fault.DEVICE_ERROR, () -> hsm.objects().read(session, key, Cka.CKA_LABEL));
            assertFault(Fault.DEVICE_ERROR, () -> hsm.objects().destroy(session, key));
            assertFault(Fault.DEVICE_ERROR, () -> hsm.sessions().info(session));
            assertFault(Fault.DEVICE_ERROR, () -> fixture.open(slot));
            assertFault(Fault.DEVICE_ERROR, () -> hsm.slots().slotIds(true));
            assertFault(Fault.DEVICE_ERROR, () -> admin.store().createBackup());
            assertFault(Fault.DEVICE_ERROR, () -> admin.service().checkReady());
            assertEquals(1, log.size());
            assertTrue(log.get(0).startsWith("RIPEMD160 gave a wrong result"), log.get(0));

            assertEquals(
                    List.of("RIPEMD160", "error state"), failed(admin.store().selfTest()));
            assertFault(Fault.DEVICE_ERROR, () -> hsm.crypto().random(session, 8));
            hsm.sessions().close(session);
        }
        mendEngine();
        try (HsmFixture restarted = new HsmFixture(folder)) {
            Session session = restarted.login(slot);
            restarted.hsm.crypto().signInit(session, ECDSA, restarted.only(session, Cko.CKO_PRIVATE_KEY, "kept"));
            assertEquals(
                    64, restarted.hsm.crypto().sign(session, new byte[32], 64).length());
        }
    }

    @Test
    void running_all_tests_finds_an_algorithm_that_nobody_has_used() {
        try (HsmFixture fixture = new HsmFixture(folder)) {
            assertEquals(List.of("RIPEMD160", "error state"), failed(fixture.hsm.selfTest()));
            assertFault(Fault.DEVICE_ERROR, () -> fixture.hsm.slots().slotIds(true));
        }
    }

    private static List<String> failed(StoreOperations.SelfTestReport report) {
        return report.checks().stream()
                .filter(check -> check.problem().isPresent())
                .map(ServiceOperations.CheckResult::name)
                .toList();
    }
}
