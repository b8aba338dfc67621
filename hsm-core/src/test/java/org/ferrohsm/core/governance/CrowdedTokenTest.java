// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntConsumer;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many governed keys and one program that asks without end: `make crowd` has 100,000 and 10,000 of them. */
@Tag("slow")
@Tag("one-jdk")
class CrowdedTokenTest {
    private static final int KEYS = Integer.getInteger("ferrohsm.crowd.keys", 20);
    private static final int CALLS = Integer.getInteger("ferrohsm.crowd.calls", 1020);
    private static final String STORE = System.getProperty("ferrohsm.crowd.store", "memory:");

    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 2, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [
              {"name": "limited", "keys": {"tags": ["limited"]}, "operations": ["sign"],
               "total": 1000, "rate": {"uses": 1000, "per": "PT1H"}},
              {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
               "approvals": [{"group": "release", "count": 2}],
               "break-glass": {"approvals": [{"group": "officers", "count": 1}], "after": "PT1H"}}]}
            """;

    @TempDir
    Path folder;

    private final SteppedTime time = new SteppedTime();
    private GovernedToken governed;

    @BeforeEach
    void open() {
        String store = STORE.equals("sqlite") ? "sqlite:" + folder.resolve("store.db") : STORE;
        governed = new GovernedToken(new HsmFixture(
                folder, Map.of("store", store, "audit.key.folder", folder.toString()), time, time::nanos));
        Session officer = governed.officer();
        governed.apply(officer, POLICY, governed.olga);
        governed.fixture.hsm.sessions().close(officer);
    }

    /** Whatever happened, the log tells of a history that can have been. */
    @AfterEach
    void verify_and_close() {
        var hsm = governed.fixture.hsm;
        AuditService log = new AuditService(
                hsm.store().raw(), hsm.stateRoot(), hsm.config().auditKeyFolder());
        VerifyReport report = log.verify(new AuditEvidence(log.keyFile(), null, List.of()), count -> {});
        governed.close();
        assertNull(report.finding());
    }

    private Session user(String account) {
        var hsm = governed.fixture.hsm;
        Session session = hsm.sessions()
                .open(
                        hsm.newApplication(account, account, ""),
                        governed.slot,
                        Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(session, Cku.CKU_USER, HsmFixture.pin(HsmFixture.PIN));
        return session;
    }

    private long mac(Session session) {
        return governed.fixture
                .hsm
                .keys()
                .generate(
                        session,
                        MechanismCall.of(Ckm.CKM_GENERIC_SECRET_KEY_GEN),
                        Template.builder()
                                .put(Cka.CKA_VALUE_LEN, 32L)
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_SIGN, true)
                                .put(PolicyTags.ATTRIBUTE, "limited")
                                .build());
    }

    private void sign(Session session, long key) {
        governed.fixture.hsm.crypto().signInit(session, MechanismCall.of(Ckm.CKM_SHA256_HMAC), key);
        governed.fixture.hsm.crypto().sign(session, "data".getBytes(StandardCharsets.UTF_8), Output.UNLIMITED);
    }

    /** Does something so many times, and says how long each of the last hundred has taken at 1, 10, 100 ... */
    private static void times(String what, int count, IntConsumer work) {
        long since = System.nanoTime();
        int next = 1000;
        for (int i = 1; i <= count; i++) {
            if (i == next - 99) {
                since = System.nanoTime();
            }
            work.accept(i);
            if (i == next) {
                System.out.printf("%7d %s: %d us each%n", i, what, (System.nanoTime() - since) / 100_000);
                next *= 10;
            }
        }
    }

    @Test
    void others_the_policy_and_an_emergency_have_room_whatever_one_program_does() {
        Session flooding = user("uid:1001");
        times("keys made", KEYS, i -> sign(flooding, mac(flooding)));
        long used = mac(flooding);
        times("uses of one key", Math.min(1000, KEYS), i -> sign(flooding, used));

        Session other = user("uid:1002");
        long release = governed.key(other, "release", "release");
        UUID before = refused(() -> governed.sign(other, release, "before"));
        UUID urgent = refused(() -> governed.sign(other, release, "urgent"));
        long same = governed.fixture.only(flooding, Cko.CKO_PRIVATE_KEY, "release");
        times("refused calls", CALLS, i -> refused(() -> governed.sign(flooding, same, "text " + i)));

        assertEquals(RequestState.PENDING, governed.request(before).state());
        governed.approve(before, governed.alice);
        governed.approve(before, governed.bob);
        governed.sign(other, release, "before");
        UUID after = refused(() -> governed.sign(other, release, "after"));
        governed.approve(after, governed.alice);
        governed.approve(after, governed.carol);
        governed.sign(other, release, "after");
        time.passes(Duration.ofHours(1));
        governed.approve(urgent, governed.olga);
        governed.sign(other, release, "urgent");

        assertTrue(governed.governance().requests(governed.token).size() <= 1001);
        governed.fixture.hsm.sessions().close(other);
        governed.apply(officer(), POLICY.replace("\"version\": 2", "\"version\": 3"), governed.olga);
        assertEquals(1, governed.governance().requests(governed.token).size(), "the review of the emergency");
    }

    /** Of the account that has asked so often. */
    private Session officer() {
        var hsm = governed.fixture.hsm;
        Session session = hsm.sessions()
                .open(
                        hsm.newApplication("officer", "uid:1001", ""),
                        governed.slot,
                        Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(session, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        return session;
    }
}
