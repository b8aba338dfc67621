// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.HsmFixture.PIN;
import static org.ferrohsm.core.fixture.HsmFixture.SO_PIN;
import static org.ferrohsm.core.fixture.HsmFixture.pin;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.ck.Ckz;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.mechanism.parameter.Pbkd2Parameters;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.RunningCall;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Several users of a daemon at one token. Each test has accounts of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SharedTokenTest {
    private final SteppedTime time = new SteppedTime();
    private HsmFixture fixture;
    private HsmRuntime hsm;
    private long slot;
    private long nextUid = 1000;

    @BeforeAll
    void open(@TempDir Path folder) {
        fixture = new HsmFixture(folder, Map.of("store", "memory:", "pin.tries", "5"), time, time::nanos);
        hsm = fixture.hsm;
        slot = fixture.newToken("shared");
    }

    @AfterAll
    void close() {
        fixture.close();
    }

    @Test
    void stored_objects_are_not_created_copied_changed_or_destroyed_without_a_login() {
        hsm.objects()
                .create(loggedIn(), data(true, 1).put(Cka.CKA_LABEL, "trusted").build());
        Session stranger = client();
        long object = fixture.only(stranger, Cko.CKO_DATA, "trusted");
        long own = hsm.objects().create(stranger, data(false, 1).build());
        assertFault(
                Fault.USER_NOT_LOGGED_IN,
                () -> hsm.objects().create(stranger, data(true, 1).build()),
                "daemon.require-login");
        assertFault(
                Fault.USER_NOT_LOGGED_IN,
                () -> hsm.objects().copy(stranger, own, visible(true).build()));
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> fixture.aesKey(stranger, 16, visible(true)));
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> hsm.objects().change(stranger, object, label(1)));
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> hsm.objects().destroy(stranger, object));
    }

    @Test
    void only_officers_act_as_so_and_only_the_owner_resets_tries() {
        Session client = client();
        assertFault(
                Fault.ACTION_PROHIBITED,
                () -> hsm.sessions().login(client, Cku.CKU_SO, pin(SO_PIN)),
                "daemon.officers");
        assertFault(
                Fault.ACTION_PROHIBITED,
                () -> hsm.slots().initToken(client.application(), slot + 1, pin(SO_PIN), "shared"));

        Session officer = session(Caller.Privilege.OFFICER, "test");
        hsm.sessions().login(officer, Cku.CKU_SO, pin(SO_PIN));
        assertFault(Fault.ACTION_PROHIBITED, () -> hsm.slots().resetTries(officer.application(), slot));
    }

    @Test
    void wrong_pins_pause_and_then_lock_only_their_user_until_the_owner_resets_them() {
        Session guesser = client();
        assertFault(Fault.PIN_INCORRECT, () -> login(guesser, "wrong"));
        assertFault(Fault.PIN_INCORRECT, () -> hsm.sessions().setPin(guesser, pin("wrong"), pin("other")));
        for (int seconds : new int[] {1, 2}) {
            assertFault(Fault.PIN_INCORRECT, () -> login(guesser, "wrong"));
            assertFault(Fault.PIN_LOCKED, () -> login(guesser, PIN), "try again in " + seconds + " s");
            time.passes(Duration.ofSeconds(seconds));
        }
        assertFault(Fault.PIN_INCORRECT, () -> login(guesser, "wrong"));
        assertEquals(0, flags(client()) & Ckf.CKF_USER_PIN_COUNT_LOW);
        loggedIn();
        time.passes(Duration.ofDays(1));
        assertFault(Fault.PIN_LOCKED, () -> login(guesser, PIN), "reset-tries");
        assertNotEquals(0, flags(guesser) & Ckf.CKF_USER_PIN_LOCKED);

        hsm.slots().resetTries(fixture.application, slot);
        login(guesser, PIN);
        assertEquals(1, events(fixture.application, AuditAction.PIN_UNLOCK).size());
    }

    @Test
    void an_unknown_name_is_refused_like_a_wrong_pin() {
        assertFault(Fault.PIN_INCORRECT, () -> hsm.sessions().login(client(), Cku.CKU_USER, "nobody", pin(PIN)));
    }

    @Test
    void storage_is_limited_for_each_user_and_refunded_whoever_destroys_the_object() {
        Session full = loggedIn();
        Session other = loggedIn();
        Template large = data(true, 600_000).build();
        hsm.objects().create(full, large.toBuilder().put(Cka.CKA_LABEL, "large").build());
        long small = hsm.objects().create(full, data(true, 1).build());
        assertFault(Fault.DEVICE_MEMORY, () -> hsm.objects().create(full, large), "daemon.user.storage-mib");
        assertFault(Fault.DEVICE_MEMORY, () -> hsm.objects().change(full, small, label(600_000)));
        hsm.objects().create(other, large);
        hsm.objects().destroy(other, fixture.only(other, Cko.CKO_DATA, "large"));
        hsm.objects().create(full, large);
    }

    @Test
    void neither_an_object_nor_an_answer_about_it_can_be_huge() {
        Session session = client();
        assertFault(
                Fault.DEVICE_MEMORY,
                () -> hsm.objects().create(session, data(false, 1 << 20).build()),
                "larger than 1 MiB");
        long object = hsm.objects().create(session, data(false, 500_000).build());
        assertFault(Fault.DEVICE_MEMORY, () -> hsm.objects().change(session, object, label(600_000)));
        long[] repeated = new long[1000];
        Arrays.fill(repeated, Cka.CKA_VALUE);
        assertFault(Fault.ARGUMENTS_BAD, () -> hsm.objects().read(session, object, repeated));
    }

    @Test
    void buffered_input_objects_and_searches_count_as_memory_but_streamed_input_does_not() {
        Session session = loggedIn();
        byte[] part = new byte[400_000];
        hsm.crypto()
                .encryptInit(session, MechanismCall.of(Ckm.CKM_AES_ECB), fixture.aesKey(session, 16, visible(false)));
        assertEquals(0, growth(session, () -> hsm.crypto().encryptUpdate(session, part, Output.UNLIMITED)));
        Template curve = Template.builder()
                .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex("06032b6570"))
                .build();
        long key = hsm.keys()
                .generatePair(session, MechanismCall.of(Ckm.CKM_EC_EDWARDS_KEY_PAIR_GEN), curve, Template.EMPTY)
                .privateKey();
        hsm.crypto().signInit(session, MechanismCall.of(Ckm.CKM_EDDSA), key);
        assertTrue(growth(session, () -> hsm.crypto().signUpdate(session, part)) >= part.length);
        assertTrue(growth(session, () -> hsm.objects().search(session, label(part.length))) >= part.length);
        long stored = hsm.objects().create(session, data(true, part.length).build());
        assertTrue(growth(session, () -> hsm.objects().size(session, stored)) >= part.length);
        hsm.closeApplication(session.application());
        assertEquals(0, session.application().quota().memory());
    }

    @Test
    void identical_refusals_are_counted_in_one_more_record_each_minute_and_at_the_end() {
        Session session = client();
        long key = fixture.aesKey(session, 16, visible(false).put(Cka.CKA_DECRYPT, false));
        refuse(session, key, 100);
        assertEquals(List.of(0L), repeats(session));
        time.passes(Duration.ofMinutes(1));
        hsm.auditLog().refusals().closeExpired();
        refuse(session, key, 10);
        hsm.sessions().close(session);
        assertEquals(List.of(0L, 0L, 9L, 99L), repeats(session));
    }

    @Test
    void reading_the_value_of_a_stored_key_is_recorded_and_reading_its_label_is_not() {
        Session session = loggedIn();
        long key = fixture.aesKey(
                session,
                16,
                Template.builder()
                        .put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_SENSITIVE, false)
                        .put(Cka.CKA_EXTRACTABLE, true));
        String id = hsm.objects()
                .read(session, key, Cka.CKA_UNIQUE_ID, Cka.CKA_LABEL)
                .get(0)
                .require()
                .asText();
        assertEquals(List.of(), events(session.application(), AuditAction.KEY_USE_OPEN));
        hsm.objects().read(session, key, Cka.CKA_VALUE);
        AuditEvent lease =
                events(session.application(), AuditAction.KEY_USE_OPEN).get(0);
        assertEquals(Optional.of("KEY_READ"), lease.text("operation"));
        assertEquals(UUID.fromString(id), lease.object());
    }

    @Test
    void a_programs_name_stays_in_its_own_field_and_inside_its_quotes() {
        Session session = session(Caller.Privilege.CLIENT, "sshd\" uid:0 pid 1 as alice");
        login(session, PIN);
        AuditEvent event = events(session.application(), AuditAction.LOGIN).get(0);
        assertEquals(session.application().account() + " pid 7 \"sshd' uid:0 pid 1 as alice\"", event.actor());
    }

    @Test
    void password_hashing_ends_when_its_caller_has_gone_and_its_work_is_bounded() {
        Session session = client();
        MechanismCall pbkdf2 = new MechanismCall(
                Ckm.CKM_PKCS5_PBKD2,
                new Pbkd2Parameters(
                        Ckz.CKZ_SALT_SPECIFIED,
                        new byte[8],
                        100_000_000,
                        Ckp.CKP_PKCS5_PBKD2_HMAC_SHA256,
                        new byte[0],
                        new byte[8]));
        Template.Builder key = visible(false).put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET);
        // The self-test before the first use would be cancelled too.
        hsm.selfTest();
        RunningCall.bind(new RunningCall.Scheduler() {
            @Override
            public void checkpoint() {
                throw Fault.FUNCTION_CANCELED.because("gone");
            }

            @Override
            public void suspend() {}
        });
        try {
            assertFault(Fault.FUNCTION_CANCELED, () -> hsm.keys().generate(session, pbkdf2, key.build()));
            assertFault(
                    Fault.MECHANISM_PARAM_INVALID,
                    () -> hsm.keys()
                            .generate(
                                    session,
                                    pbkdf2,
                                    key.put(Cka.CKA_VALUE_LEN, 33).build()));
        } finally {
            RunningCall.unbind();
        }
    }

    private Session session(Caller.Privilege privilege, String program) {
        String account = Caller.accountOf(nextUid++);
        Application application = hsm.newApplication(
                new Caller(account, 7, program, privilege), new Quota(account, 1 << 30, 1 << 20, true), "");
        return hsm.sessions().open(application, slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
    }

    private Session client() {
        return session(Caller.Privilege.CLIENT, "test");
    }

    private Session loggedIn() {
        Session session = client();
        login(session, PIN);
        return session;
    }

    private void login(Session session, String pin) {
        hsm.sessions().login(session, Cku.CKU_USER, pin(pin));
    }

    private long flags(Session session) {
        return hsm.slots().tokenInfo(session.application(), slot).flags();
    }

    private void refuse(Session session, long key, int times) {
        for (int i = 0; i < times; i++) {
            assertFault(
                    Fault.KEY_FUNCTION_NOT_PERMITTED,
                    () -> hsm.crypto().decryptInit(session, MechanismCall.of(Ckm.CKM_AES_ECB), key));
        }
    }

    private List<Long> repeats(Session session) {
        return events(session.application(), AuditAction.DECRYPT).stream()
                .map(event -> event.number("repeats").orElse(0))
                .sorted()
                .toList();
    }

    private List<AuditEvent> events(Application of, AuditAction action) {
        return hsm.store().read(tx -> tx.audit(0, 1000)).stream()
                .map(row -> AuditRecord.parse(row.record()).event())
                .filter(event -> event.is(action) && of.caller().actor().equals(event.caller()))
                .toList();
    }

    private static long growth(Session session, Runnable call) {
        session.measure(0);
        long before = session.application().quota().memory();
        call.run();
        session.measure(0);
        return session.application().quota().memory() - before;
    }

    private static Template.Builder visible(boolean stored) {
        return Template.builder().put(Cka.CKA_TOKEN, stored).put(Cka.CKA_PRIVATE, false);
    }

    private static Template.Builder data(boolean stored, int bytes) {
        return visible(stored).put(Cka.CKA_CLASS, Cko.CKO_DATA).put(Cka.CKA_VALUE, new byte[bytes]);
    }

    private static Template label(int length) {
        return Template.builder().put(Cka.CKA_LABEL, "x".repeat(length)).build();
    }
}
