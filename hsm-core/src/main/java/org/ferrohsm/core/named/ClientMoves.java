// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;

/**
 * Plans the changes of state that a client of the HTTP service requests. They need the same approvals as the
 * corresponding commands.
 */
final class ClientMoves {
    private ClientMoves() {}

    static void move(Draft draft, List<HsmObject> versions, Transition transition, boolean wholeKey) {
        draft.isMove = true;
        List<HsmObject> chosen = wholeKey ? ofWholeKey(draft, versions, transition) : versions;
        if (chosen.isEmpty()) {
            throw wrongState(
                    transition,
                    "no version of the key is",
                    draft.key
                            .current()
                            .map(current -> ": the key is " + draft.change.state(current.key()))
                            .orElse(""));
        }
        for (HsmObject key : chosen) {
            KeyState state = draft.change.state(key);
            if (!Moves.origins(transition, key).contains(state)) {
                throw wrongState(
                        transition,
                        "version " + Version.of(key).number() + " is " + state + ", not",
                        transition == Transition.TRASH && state == KeyState.ACTIVE
                                ? ": suspend or retire it first"
                                : "");
            }
            if (transition == Transition.RETIRE && key.attributes().flag(Cka.CKA_DERIVE)) {
                throw Fault.ACTION_PROHIBITED.because(
                        "a retired key cannot derive, and that cannot be undone: suspend it, or use `ferrohsm key retire`");
            }
            Moves.move(draft, key, transition);
        }
    }

    private static List<HsmObject> ofWholeKey(Draft draft, List<HsmObject> versions, Transition transition) {
        return switch (transition) {
            case TRASH -> versions;
            case RESUME ->
                new Targets(draft, Target.named(draft.key.name()))
                        .toResume().stream().filter(versions::contains).toList();
            case RESTORE -> trashedLast(versions);
            // Suspension is the emergency stop, so it also covers the versions that need no login, which clients do not
            // see.
            case SUSPEND ->
                draft.key.visible().stream()
                        .map(Version::key)
                        .filter(key -> Moves.canBeSuspended(draft, key))
                        .toList();
            default ->
                versions.stream()
                        .filter(key -> Additions.mayBeInUse(key)
                                && Moves.origins(transition).contains(draft.change.state(key)))
                        .toList();
        };
    }

    /**
     * Returns the versions that were moved to the trash last, at the same time. A version that was moved there earlier
     * had a reason of its own, and is not restored with them.
     */
    private static List<HsmObject> trashedLast(List<HsmObject> versions) {
        List<HsmObject> trashed = versions.stream()
                .filter(key -> key.ownStatus().state() == KeyState.TRASHED)
                .toList();
        long last =
                trashed.stream().mapToLong(key -> key.ownStatus().since()).max().orElse(0);
        return trashed.stream().filter(key -> key.ownStatus().since() == last).toList();
    }

    private static HsmException wrongState(Transition transition, String found, String advice) {
        String origins =
                Moves.origins(transition).stream().map(KeyState::toString).collect(Collectors.joining(" or "));
        return Reason.WRONG_STATE.because(
                "cannot " + transition.name().toLowerCase(Locale.ROOT) + ", because " + found + " " + origins + advice);
    }
}
