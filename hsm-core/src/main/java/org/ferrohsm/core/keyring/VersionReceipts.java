// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.crypto.object.VersionId;

/**
 * Makes a new version of a key only once for each idempotency key. The plan is stored before the version is made, so after a crash the
 * key itself shows whether that has happened.
 */
public record VersionReceipts(AuditLog audit, Clock clock, SecureRandom random) {
    /** A version that will be made. {@code id} is the CKA_ID of a key that is created; a rotation is known by the key that it replaces. */
    record Plan(UUID replaces, long number, byte[] id) {
        Optional<ClientKeyVersion> madeIn(VersionedKey versionedKey) {
            return versionedKey.versions().stream()
                    .filter(key -> id.length == 0
                            ? key.number() >= number
                                    && key.number() <= versionedKey.newest().number()
                            : Arrays.equals(id, key.attributes().bytes(Cka.CKA_ID)))
                    .findFirst();
        }
    }

    byte[] newId(long number) {
        return VersionId.next(number, clock, random);
    }

    CallStore.Place placeOf(ClientCall caller, String idempotencyKey, StoredCall call) {
        return new CallStore(caller, random, clock.millis()).placeOf(idempotencyKey, () -> call);
    }

    /** {@code maker} may find that the call has to wait, and then keeps it in {@code place} itself. */
    CallResult once(
            ClientCall caller,
            CallStore.Place place,
            StoredCall call,
            Supplier<Plan> planner,
            Function<Plan, CallResult> maker) {
        CallStore kept = new CallStore(caller, random, clock.millis());
        UUID id = place.id().get();
        if (!place.isTaken()) {
            Plan plan = planner.get();
            kept.put(
                    id,
                    CallStore.NO_REQUEST,
                    StoredCall.ofVersion(plan.replaces, call.operation(), call.label(), plan.number, plan.id));
        }
        StoredCall receipt = kept.get(id)
                .orElseThrow(
                        () -> Fault.SESSION_COUNT.because("this client has too many results that it has not fetched"));
        if (receipt.result().isPresent()) {
            return repeat(caller, receipt);
        }
        if (kept.hasRequest(id)) {
            throw NamedKeys.conflict();
        }
        Plan plan = new Plan(receipt.key(), receipt.version(), receipt.plannedId());
        CallResult result =
                VersionedKey.find(caller, call.label()).flatMap(plan::madeIn).isEmpty()
                        ? make(kept, id, plan, maker)
                        : made(call.operation(), plan.number);
        if (result.waiting().isEmpty()) {
            ClientKeyVersion made =
                    plan.madeIn(VersionedKey.require(caller, call.label())).orElseThrow(NamedKeys::conflict);
            // After a crash, the version is found although no place may have it.
            caller.session().access().saving().requireSaved(List.of(made.id()), () -> false);
            kept.put(
                    id,
                    CallStore.NO_REQUEST,
                    StoredCall.ofVersion(made.id(), call.operation(), call.label(), made.number(), plan.id)
                            .finished(result));
        }
        return result;
    }

    /** A refused call leaves no plan. It would count somebody else's version as its own, and many would push a denial out. */
    private static CallResult make(CallStore kept, UUID id, Plan plan, Function<Plan, CallResult> maker) {
        try {
            return maker.apply(plan);
        } catch (HsmException e) {
            if (e.fault() == Fault.FUNCTION_REJECTED
                    || e.fault() == Fault.SESSION_COUNT
                    || e.reason().equals(Optional.of(Reason.NOT_SAVED))) {
                kept.removePlan(id);
            }
            throw e;
        }
    }

    static CallResult made(Right operation, long number) {
        return new CallResult(operation, number, "", new byte[0], Optional.empty());
    }

    private CallResult repeat(ClientCall caller, StoredCall receipt) {
        if (VersionedKey.find(caller, receipt.label())
                .filter(versionedKey -> versionedKey.withId(receipt.key()).isPresent())
                .isEmpty()) {
            throw Fault.KEY_HANDLE_INVALID.because("the key that this call made has been destroyed or renamed");
        }
        audit.append(CallStore.repetition(caller, receipt).build());
        return receipt.result().orElseThrow();
    }
}
