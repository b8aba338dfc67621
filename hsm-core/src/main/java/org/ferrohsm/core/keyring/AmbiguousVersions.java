// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Keys that have the same name and number. A ciphertext or a signature names only those, so any of them may have made it. */
final class AmbiguousVersions {
    /** What a key says to data that is not its own. */
    private static final Set<Fault> MISFITS = Set.of(
            Fault.ENCRYPTED_DATA_INVALID,
            Fault.ENCRYPTED_DATA_LEN_RANGE,
            Fault.WRAPPED_KEY_INVALID,
            Fault.WRAPPED_KEY_LEN_RANGE,
            Fault.KEY_TYPE_INCONSISTENT,
            Fault.MECHANISM_INVALID,
            Fault.DATA_LEN_RANGE);

    private static final Set<Fault> REFUSALS = Set.of(Fault.KEY_FUNCTION_NOT_PERMITTED, Fault.FUNCTION_REJECTED);

    private static final Set<Right> OPENING = Set.of(Right.VERIFY, Right.DECRYPT, Right.REWRAP, Right.UNWRAP);

    private AmbiguousVersions() {}

    /** If several keys have the number, data is opened by whichever fits, each under its own rules. */
    static CallResult withVersion(
            ClientCall caller,
            VersionedKey versionedKey,
            KeyRequest request,
            Optional<UUID> id,
            BiFunction<VersionedKey, ClientKeyVersion, CallResult> work) {
        if (id.isPresent()) {
            return work.apply(versionedKey, versionedKey.identified(id.get(), request.version()));
        }
        if (request.action().isChange()) {
            return work.apply(versionedKey, ClientKeyChanges.subject(versionedKey, request));
        }
        if (!OPENING.contains(request.action().right())) {
            return work.apply(versionedKey, versionedKey.version(request.version()));
        }
        List<ClientKeyVersion> keys = versionedKey.candidates(request.version());
        return keys.size() == 1
                ? work.apply(versionedKey, keys.get(0))
                : tryEach(caller, keys, key -> work.apply(versionedKey, key));
    }

    /** The result of the first key that fits. If none does, a refusal goes before a misfit: the refused key may be the right one. */
    private static CallResult tryEach(
            ClientCall caller, List<ClientKeyVersion> keys, Function<ClientKeyVersion, CallResult> use) {
        Optional<CallResult> waiting = Optional.empty();
        Optional<CallResult> invalid = Optional.empty();
        List<HsmException> failures = new ArrayList<>();
        for (ClientKeyVersion key : keys) {
            try {
                CallResult result = use.apply(key);
                if (result.waiting().isPresent()) {
                    waiting = waiting.or(() -> Optional.of(result));
                } else if (result.operation() == Right.VERIFY && result.data()[0] == 0) {
                    invalid = Optional.of(result);
                } else {
                    return result;
                }
            } catch (HsmException e) {
                if (!MISFITS.contains(e.fault()) && !REFUSALS.contains(e.fault())) {
                    throw e;
                }
                failures.add(REFUSALS.contains(e.fault()) ? 0 : failures.size(), e);
                caller.abortOperations();
            }
        }
        boolean refused =
                !failures.isEmpty() && REFUSALS.contains(failures.get(0).fault());
        return (waiting.isPresent() || refused ? waiting : invalid).orElseThrow(() -> failures.get(0));
    }
}
