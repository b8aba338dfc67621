// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.KeyUser.stored;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyOperations.Job;
import org.ferrohsm.core.admin.KeyOperations.JobKind;
import org.ferrohsm.core.admin.KeyOperations.JobOrder;
import org.ferrohsm.core.admin.KeyOperations.JobState;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.KeyUser;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States, rotation and jobs without a policy. Two runtimes share the store, as two processes would. */
class KeyStatesTest {
    private static final SteppedTime TIME = new SteppedTime();
    private static final Fault REFUSED = Fault.KEY_FUNCTION_NOT_PERMITTED;
    private static KeyUser user;
    private static KeyUser other;
    private static HsmRuntime hsm;
    private static Session session;

    @BeforeAll
    static void open(@TempDir Path folder) {
        HsmFixture first = new HsmFixture(folder, Map.of(), TIME, TIME::nanos);
        long slot = first.newToken("t");
        HsmFixture second = new HsmFixture(folder, Map.of(), TIME, TIME::nanos);
        hsm = first.hsm;
        session = first.login(slot);
        user = new KeyUser(first, session);
        other = new KeyUser(second, second.login(slot));
    }

    @AfterAll
    static void close() {
        user.fixture().close();
        other.fixture().close();
    }

    @ParameterizedTest
    @CsvSource({
        "SUSPEND, suspended, false, false, false",
        "SUSPEND RESUME, active, true, true, true",
        "RETIRE, retired, false, true, true",
        "COMPROMISE, compromised, false, false, false",
        "RETIRE ARCHIVE, archived, false, false, false",
        "RETIRE ARCHIVE RECALL, retired, false, true, true",
        "RETIRE TRASH, trashed, false, false, false",
        "RETIRE ARCHIVE TRASH RESTORE, retired, false, true, true",
        "COMPROMISE TRASH RESTORE, compromised, false, false, false"
    })
    void a_key_in_use_elsewhere_does_only_what_its_state_allows(
            String steps, String state, boolean protects, boolean processes, boolean readable) {
        long key = user.aes(stored(steps).put(Cka.CKA_SENSITIVE, false).put(Cka.CKA_EXTRACTABLE, true));
        byte[] data = user.encrypt(key);
        user.decrypt(key, data);
        other.change(
                other.search(stored(steps))[0],
                Arrays.stream(steps.split(" ")).map(Transition::valueOf).toArray(Transition[]::new));
        assertEquals(state, user.state(key));
        assertEquals(
                List.of(protects, processes, readable),
                Stream.of(GovernedOperation.ENCRYPT, GovernedOperation.DECRYPT, GovernedOperation.EXPORT)
                        .map(operation -> user.explain(key, operation) instanceof Decision.Allow)
                        .toList());
        assertEquals(protects, works(() -> user.encrypt(key)));
        assertEquals(processes, works(() -> user.decrypt(key, data)));
        assertEquals(
                readable, hsm.objects().read(session, key, Cka.CKA_VALUE).get(0).value() != null);
    }

    private static boolean works(Runnable use) {
        try {
            use.run();
            return true;
        } catch (HsmException e) {
            assertEquals(REFUSED, e.fault());
            return false;
        }
    }

    @Test
    void transitions_outside_the_table_are_refused() {
        long key = user.aes(stored("table").put(Cka.CKA_DESTROYABLE, false));
        assertFault(Fault.ACTION_PROHIBITED, () -> user.change(key, Transition.TRASH), "is active");
        user.change(key, Transition.COMPROMISE);
        for (Transition transition : Transition.values()) {
            assertFault(
                    Fault.ACTION_PROHIBITED,
                    () -> user.change(key, transition),
                    transition == Transition.TRASH ? "CKA_DESTROYABLE" : "is compromised");
        }
        assertEquals("planned", user.state(user.aes(stored("early").put(Cka.CKA_START_DATE, "29990101"))));
    }

    @Test
    void copies_and_unwrapped_keys_share_the_state() {
        MechanismCall wrap = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP);
        long key = user.aes(stored("shared").put(Cka.CKA_EXTRACTABLE, true));
        long wrapper = user.fixture().wrappingKey(session);
        byte[] wrapped =
                hsm.keys().wrap(session, wrap, wrapper, key, Output.UNLIMITED).require();
        long inStore = hsm.objects().copy(session, key, stored("copy").build());
        long inMemory = hsm.objects()
                .copy(session, key, Template.builder().put(Cka.CKA_TOKEN, false).build());
        user.encrypt(inMemory);
        other.change(other.search(stored("shared"))[0], Transition.SUSPEND);
        long unwrapped = hsm.keys()
                .unwrap(
                        session,
                        wrap,
                        wrapper,
                        wrapped,
                        Template.builder().put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES).build());
        List<Long> all =
                List.of(key, inStore, inMemory, unwrapped, hsm.objects().copy(session, key, Template.EMPTY));
        all.forEach(each -> assertFault(REFUSED, () -> user.encrypt(each), "suspended"));
        assertFault(
                Fault.KEY_NOT_WRAPPABLE,
                () -> hsm.keys().wrap(session, wrap, wrapper, inMemory, Output.UNLIMITED),
                "suspended");
        user.change(inStore, Transition.RESUME);
        all.forEach(each -> user.decrypt(key, user.encrypt(each)));
    }

    @Test
    void a_retired_key_neither_derives_nor_wraps() {
        long base = user.aes(stored("base")
                .put(Cka.CKA_SENSITIVE, false)
                .put(Cka.CKA_EXTRACTABLE, true)
                .put(Cka.CKA_DERIVE, true)
                .put(Cka.CKA_WRAP, true));
        long plain = user.aes(Template.builder().put(Cka.CKA_SENSITIVE, false).put(Cka.CKA_EXTRACTABLE, true));
        List<Runnable> uses = List.of(
                () -> hsm.keys().derive(session, MechanismCall.of(Ckm.CKM_SHA256_KEY_DERIVATION), base, Template.EMPTY),
                () -> hsm.keys()
                        .wrap(session, MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP), base, plain, Output.UNLIMITED));
        uses.forEach(Runnable::run);
        user.change(base, Transition.RETIRE);
        uses.forEach(use -> assertFault(REFUSED, use::run, "retired"));
    }

    @Test
    void an_operation_that_has_begun_gives_no_result_after_a_suspension() {
        hsm.crypto().encryptInit(session, KeyUser.CBC, user.aes(stored("running")));
        other.change(other.search(stored("running"))[0], Transition.SUSPEND);
        assertFault(REFUSED, () -> hsm.crypto().encryptUpdate(session, new byte[64], Output.UNLIMITED), "suspended");
    }

    @Test
    void removing_the_entries_from_the_store_does_not_revive_a_key() {
        long key = user.aes(stored("revived"));
        user.change(key, Transition.COMPROMISE);
        UUID token = session.access().token();
        hsm.store().write(tx -> {
            tx.entryNames(token).stream()
                    .filter(name -> name.matches("key/.*|lifecycle/stamp"))
                    .forEach(name -> tx.removeEntry(token, name));
            return true;
        });
        assertFault(REFUSED, () -> user.encrypt(key), "compromised");
    }

    @Test
    void an_archived_pair_is_in_no_ordinary_search_and_cannot_be_copied() {
        int before = user.search(Template.builder()).length;
        long key = user.fixture().ecPair(session, "hidden", true).privateKey();
        user.change(key, Transition.RETIRE, Transition.ARCHIVE);
        assertEquals(before, user.search(Template.builder()).length);
        assertEquals(0, user.search(stored("hidden")).length);
        assertEquals(2, user.search(stored("hidden").put(KeyStatus.HIDDEN, "archived")).length);
        assertFault(Fault.ACTION_PROHIBITED, () -> hsm.objects().copy(session, key, Template.EMPTY), "archive");
        user.change(key, Transition.RECALL);
        assertEquals(2, user.search(stored("hidden")).length);
    }

    @Test
    void after_a_rotation_the_label_finds_the_new_key_and_the_id_the_old_one() {
        AttributeValue mechanisms = AttributeValue.ofMechanisms(Ckm.CKM_AES_CBC_PAD);
        byte[] data = user.encrypt(
                user.aes(stored("data").put(Cka.CKA_ID, "old").put(Cka.CKA_ALLOWED_MECHANISMS, mechanisms)));
        long second = user.rotate("data");
        user.change(second, Transition.COMPROMISE);
        long third = user.rotate("data");
        assertArrayEquals(new long[] {third}, user.search(stored("data")));
        assertEquals(mechanisms, user.read(third, Cka.CKA_ALLOWED_MECHANISMS));
        assertFalse(Arrays.equals(data, user.encrypt(third)));
        user.decrypt(user.search(stored("data@1").put(Cka.CKA_ID, "old"))[0], data);
        assertEquals("compromised", user.state(user.search(stored("data@2"))[0]));
        assertFault(Fault.ACTION_PROHIBITED, () -> user.rotate("data@1"), "already been replaced");
    }

    @Test
    void a_post_quantum_key_without_its_public_key_is_rotated() {
        hsm.keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_ML_KEM_KEY_PAIR_GEN),
                        Template.builder().put(Cka.CKA_PARAMETER_SET, 2).build(),
                        stored("kem").build());
        assertEquals(2, user.read(user.rotate("kem"), Cka.CKA_PARAMETER_SET).asLong());
        assertEquals(2, user.search(stored("kem")).length);
    }

    @Test
    void a_job_that_is_paused_and_then_run_by_two_clients_rotates_each_key_once() {
        for (int i = 0; i < 40; i++) {
            user.aes(stored("job-" + i));
        }
        TIME.passes(Duration.ofSeconds(1));
        JobOrder order = new JobOrder(JobKind.ROTATE, "job-*", Optional.of(0L));
        long id = user.jobs().start(order).id();
        assertEquals(8, user.jobs().step(id).job().changed());
        other.jobs().set(id, JobState.PAUSED);
        assertEquals(8, user.jobs().step(id).job().changed());
        assertEquals(id, other.jobs().start(order).id());
        other.jobs().set(id, JobState.OPEN);
        CompletableFuture<Job> rival = CompletableFuture.supplyAsync(() -> other.run(order));
        user.run(order);
        rival.join();
        assertEquals(40, user.jobs().step(id).job().changed());
        for (int i = 0; i < 40; i++) {
            assertEquals(1, user.search(Template.builder().put(VersionId.FAMILY, "job-" + i)).length);
        }
    }
}
