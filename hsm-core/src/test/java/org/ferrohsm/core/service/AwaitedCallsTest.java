// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.service.AwaitedCalls.AwaitedFunction;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.AwaitedCall.Completed;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AwaitedCallsTest {
    private static final String SIGN = "C_Sign";
    private static final MechanismCall ECDSA = MechanismCall.of(Ckm.CKM_ECDSA_SHA256);
    private static final long ASYNCHRONOUS = Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION | Ckf.CKF_ASYNC_SESSION;
    private static final long SYNCHRONOUS = Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION;

    @TempDir
    Path folder;

    @SuppressWarnings("NullAway.Init")
    private GovernedToken governed;

    @SuppressWarnings("NullAway.Init")
    private Session session;

    private long key;

    /** What every test begins with. */
    private void open(int seconds, long flags) {
        governed = new GovernedToken(folder, Map.of("approval.wait", String.valueOf(seconds)));
        Session plain = governed.user();
        session = hsm().sessions().open(plain.application(), governed.slot, flags);
        hsm().awaited().prepare(session);
        key = governed.key(session, "signing", "release");
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void a_call_of_an_asynchronous_session_is_pending_until_it_is_approved_and_then_done_once() {
        open(0, ASYNCHRONOUS);
        UUID request = pending(() -> sign("app-1.0", Output.UNLIMITED));
        assertEquals(request, pending(() -> complete(session, 64)));
        assertFault(Fault.OPERATION_ACTIVE, () -> hsm().crypto().signInit(session, ECDSA, key), "SIGN");
        assertFault(Fault.OPERATION_ACTIVE, () -> run("app-evil", Output.UNLIMITED), "waiting");
        approve(request);
        assertEquals(64, complete(session, 64).output().require().length);
        assertEquals(RequestState.CONSUMED, governed.request(request).state());
        assertFault(Fault.OPERATION_NOT_INITIALIZED, () -> complete(session, 64), SIGN);
        pending(() -> sign("app-1.0", Output.UNLIMITED));
    }

    @Test
    void too_little_room_is_never_pending_and_spends_nothing() {
        open(0, ASYNCHRONOUS);
        assertEquals(64, sign("app-1.0", 63).length());
        UUID request = pending(() -> run("app-1.0", 64));
        approve(request);
        assertEquals(64, complete(session, 10).output().length());
        assertEquals(RequestState.APPROVED, governed.request(request).state());
        assertEquals(64, complete(session, 64).output().require().length);
    }

    @Test
    void a_denied_call_is_rejected_and_opens_no_other_request() {
        open(0, ASYNCHRONOUS);
        UUID request = pending(() -> sign("app-1.0", Output.UNLIMITED));
        governed.vote(request, governed.alice, Verdict.DENY);
        assertFault(Fault.FUNCTION_REJECTED, () -> complete(session, 64), "denied");
        assertEquals(0, governed.governance().requests(governed.token).size());
        hsm().crypto().signInit(session, ECDSA, key);
    }

    @Test
    void a_cancelled_call_is_pending_no_longer() {
        open(0, ASYNCHRONOUS);
        pending(() -> sign("app-1.0", Output.UNLIMITED));
        hsm().crypto().cancel(session, Ckf.CKF_SIGN);
        assertFault(Fault.OPERATION_NOT_INITIALIZED, () -> complete(session, 64), SIGN);
    }

    @Test
    void another_application_of_the_same_account_takes_a_saved_call_up() {
        open(0, ASYNCHRONOUS);
        UUID request = pending(() -> sign("app-1.0", Output.UNLIMITED));
        long id = hsm().saved().save(session, SIGN);
        assertFault(Fault.OPERATION_NOT_INITIALIZED, () -> complete(session, 64), SIGN);
        hsm().sessions().close(session);
        Session stranger = sessionOf("another", "uid:65533");
        assertFault(Fault.SAVED_STATE_INVALID, () -> hsm().saved().join(stranger, SIGN, id, 64), "identifier");
        Session other = sessionOf("another", session.application().account());
        assertFault(Fault.SAVED_STATE_INVALID, () -> hsm().saved().join(other, "C_SignFinal", id, 64), "identifier");
        assertEquals(64, hsm().saved().join(other, SIGN, id, 63).length());
        assertEquals(0, hsm().saved().join(other, SIGN, id, 64).length());
        assertEquals(request, pending(() -> complete(other, 64)));
        approve(request);
        assertEquals(64, complete(other, 64).output().require().length);
        assertEquals(RequestState.CONSUMED, governed.request(request).state());
        assertFault(Fault.SAVED_STATE_INVALID, () -> hsm().saved().join(other, SIGN, id, 64), "identifier");
    }

    @Test
    void a_saved_call_whose_approval_is_void_opens_no_other_request() {
        open(0, ASYNCHRONOUS);
        UUID request = pending(() -> sign("app-1.0", Output.UNLIMITED));
        long id = hsm().saved().save(session, SIGN);
        approve(request);
        hsm().sessions().closeAll(session.application(), governed.slot);
        Session officer = governed.officer();
        Runnable removal = () -> governed.governance().remove(officer, "bob");
        governed.approve(GovernedToken.refused(removal), governed.olga);
        removal.run();

        Session other = sessionOf("another", session.application().account());
        hsm().saved().join(other, SIGN, id, 64);
        assertFault(Fault.FUNCTION_REJECTED, () -> complete(other, 64), "make the call again");
        assertEquals(RequestState.SUPERSEDED, governed.request(request).state());
        assertEquals(0, governed.governance().requests(governed.token).size());
    }

    @Test
    void of_two_calls_that_wait_for_one_activation_the_second_stays_in_its_session() {
        open(0, ASYNCHRONOUS);
        key = governed.key(session, "opened", "burst");
        UUID request = pending(() -> sign("app-1.0", Output.UNLIMITED));
        long id = hsm().saved().save(session, SIGN);
        assertEquals(request, pending(() -> sign("app-1.0", Output.UNLIMITED)));
        assertEquals(id, hsm().saved().save(session, SIGN));

        assertEquals(request, pending(() -> sign("app-1.1", Output.UNLIMITED)));
        assertFault(Fault.STATE_UNSAVEABLE, () -> hsm().saved().save(session, SIGN), "already saved");
        governed.approve(request, governed.alice);
        assertEquals(64, complete(session, 64).output().require().length);
    }

    @Test
    void a_saved_call_is_also_known_by_the_first_32_bits_of_its_id() {
        open(0, ASYNCHRONOUS);
        UUID request = pending(() -> sign("app-1.0", Output.UNLIMITED));
        long id = hsm().saved().save(session, SIGN) >>> Integer.SIZE;
        Session stranger = sessionOf("another", "uid:65533");
        assertFault(Fault.SAVED_STATE_INVALID, () -> hsm().saved().join(stranger, SIGN, id, 64), "identifier");
        assertEquals(0, hsm().saved().join(session, SIGN, id, 64).length());
        assertEquals(request, pending(() -> complete(session, 64)));
    }

    @Test
    void a_call_that_waits_goes_on_when_it_is_approved() {
        open(3600, SYNCHRONOUS);
        CompletableFuture<Output> call = CompletableFuture.supplyAsync(() -> sign("app-1.0", Output.UNLIMITED));
        UUID request = waiting();
        assertFault(Fault.OPERATION_ACTIVE, () -> run("app-evil", Output.UNLIMITED), "waiting");
        approve(request);
        assertEquals(64, call.join().require().length);
        assertEquals(RequestState.CONSUMED, governed.request(request).state());
    }

    @Test
    void a_call_that_waits_ends_when_it_is_denied_or_its_session_closed() {
        open(3600, SYNCHRONOUS);
        CompletableFuture<Output> denied = CompletableFuture.supplyAsync(() -> sign("app-1.0", Output.UNLIMITED));
        governed.vote(waiting(), governed.bob, Verdict.DENY);
        assertEquals(Fault.FUNCTION_REJECTED, fault(denied));
        CompletableFuture<Output> closed = CompletableFuture.supplyAsync(() -> sign("app-1.1", Output.UNLIMITED));
        waiting();
        hsm().sessions().close(session);
        assertEquals(Fault.SESSION_CLOSED, fault(closed));
    }

    @Test
    void a_call_that_nobody_approves_is_refused_after_its_time_and_its_operation_over() {
        open(1, SYNCHRONOUS);
        assertFault(Fault.FUNCTION_REJECTED, () -> sign("app-1.0", Output.UNLIMITED), "approval is needed");
        UUID request = waiting();
        approve(request);
        assertEquals(64, sign("app-1.0", Output.UNLIMITED).require().length);
    }

    private UUID waiting() {
        while (true) {
            var open = governed.governance().requests(governed.token);
            if (!open.isEmpty()) {
                return open.get(0).request().id();
            }
            Thread.onSpinWait();
        }
    }

    private static Fault fault(CompletableFuture<Output> call) {
        Throwable cause = assertThrows(CompletionException.class, call::join).getCause();
        return assertInstanceOf(HsmException.class, cause).fault();
    }

    private Session sessionOf(String name, String account) {
        Application application = hsm().newApplication(name, account, "");
        Session opened = hsm().sessions().open(application, governed.slot, ASYNCHRONOUS);
        hsm().awaited().prepare(opened);
        hsm().sessions().login(opened, Cku.CKU_USER, HsmFixture.pin(HsmFixture.PIN));
        return opened;
    }

    private void approve(UUID request) {
        governed.approve(request, governed.alice);
        governed.approve(request, governed.bob);
    }

    private Output sign(String data, int room) {
        hsm().crypto().signInit(session, ECDSA, key);
        return run(data, room);
    }

    private Output run(String data, int room) {
        byte[] bytes = data.getBytes(StandardCharsets.UTF_8);
        return hsm().awaited()
                .run(
                        session,
                        new AwaitedFunction(SIGN, Ckf.CKF_SIGN, OperationKind.SIGN, true, () -> false),
                        () -> hsm().crypto().sign(session, bytes, room),
                        () -> hsm().crypto().complete(session, OperationKind.SIGN),
                        output -> new Completed(output, 0));
    }

    private Completed complete(Session at, int room) {
        return hsm().awaited().complete(at, SIGN, room);
    }

    private org.ferrohsm.core.boot.HsmRuntime hsm() {
        return governed.fixture.hsm;
    }

    private static UUID pending(Runnable call) {
        HsmException refusal = assertThrows(HsmException.class, call::run);
        assertEquals(Fault.PENDING, refusal.fault(), refusal.getMessage());
        return Objects.requireNonNull(refusal.request());
    }
}
