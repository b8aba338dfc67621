// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;

/** Resolves the target of a change, which is a label or an object's id, to the objects that it means. */
final class Targets {
    private static final int MOST_LISTED = 8;

    private final Draft draft;
    private final NamedKey key;
    private final Target target;

    Targets(Draft draft, Target target) {
        this.draft = draft;
        this.key = draft.key;
        this.target = target;
    }

    /** Returns whether the target is the key's name, and not one of its versions, public keys or certificates. */
    boolean isWholeKey() {
        return target.object().isEmpty()
                && target.label().equals(key.name())
                && !key.versions().isEmpty();
    }

    List<HsmObject> toMove(Transition transition) {
        List<HsmObject> all = !isWholeKey()
                ? List.of()
                : switch (transition) {
                    case SUSPEND ->
                        key.visible().stream()
                                .map(Version::key)
                                .filter(each -> Moves.canBeSuspended(draft, each))
                                .toList();
                    case RESUME -> orPublicKeys(toResume());
                    default -> List.of();
                };
        if (!all.isEmpty()) {
            return all;
        }
        return List.of(
                switch (transition) {
                    case RECALL -> hidden(KeyState.ARCHIVED);
                    case RESTORE -> hidden(KeyState.TRASHED);
                    // Unlike RESTORE, do not fall back on the only version in the trash. A repeated purge must not go
                    // on to destroy an older version.
                    case PURGE ->
                        one(object -> object.ownStatus().state() == KeyState.TRASHED, KeyState.TRASHED.toString());
                    case TRASH -> one(object -> object.ownStatus().state() != KeyState.TRASHED, "");
                    default -> isWholeKey() ? secretHalfOf(visible()) : visible();
                });
    }

    /**
     * Returns {@code toResume} or, if that is empty, the suspended public keys with the target's label. Anybody can
     * suspend a public key alone, so resuming by name must reach such keys.
     */
    private List<HsmObject> orPublicKeys(List<HsmObject> toResume) {
        return toResume.isEmpty() ? publicKeys(each -> each.ownStatus().state() == KeyState.SUSPENDED) : toResume;
    }

    /**
     * Returns the private key of a public key if the name has it, and otherwise the object itself. After a repair, a
     * public key may be the only object left with the plain label, and a change of state by name must still reach its
     * private key.
     */
    private HsmObject secretHalfOf(HsmObject object) {
        return key.visible().stream()
                .map(Version::key)
                .filter(each ->
                        !object.holdsSecret() && PublicKeyBits.of(object).matches(PublicKeyBits.of(each)))
                .findFirst()
                .orElse(object);
    }

    /**
     * Returns the versions that resuming by name makes active: those that were suspended at the same time as the
     * newest. A version that was suspended separately stays suspended.
     */
    List<HsmObject> toResume() {
        List<HsmObject> suspended = in(KeyState.SUSPENDED, key.visible());
        Optional<Long> since = key.current()
                .or(() -> key.visible().stream().reduce((older, newer) -> newer))
                .map(Version::key)
                .filter(suspended::contains)
                .map(newest -> draft.change.status(newest).since());
        return suspended.stream()
                .filter(each ->
                        since.equals(Optional.of(draft.change.status(each).since())))
                .toList();
    }

    private List<HsmObject> in(KeyState state, List<Version> versions) {
        return versions.stream()
                .map(Version::key)
                .filter(each -> Additions.mayBeInUse(each) && draft.change.state(each) == state)
                .toList();
    }

    /**
     * Returns the one object that the target means among those that are neither in the key archive nor in the trash.
     */
    HsmObject visible() {
        return one(object -> !Version.isHidden(object), "");
    }

    /**
     * Returns the archived or trashed object that the target means. A hidden version loses the plain label when the
     * name is used again, so the name alone also means the only version in that state.
     */
    private HsmObject hidden(KeyState state) {
        Predicate<HsmObject> fits = object -> object.ownStatus().state() == state;
        if (isWholeKey() && labelled(fits).isEmpty()) {
            return only(key.versions().stream().map(Version::key).filter(fits).toList(), fits, state.toString());
        }
        return one(fits, state.toString());
    }

    private HsmObject one(Predicate<HsmObject> fits, String state) {
        return target.object().isPresent()
                ? key.object(target.object().get()).orElseThrow(NamedKeys::conflict)
                : only(labelled(fits), fits, state);
    }

    private List<HsmObject> labelled(Predicate<HsmObject> fits) {
        return key.labelled(target.label()).stream()
                .map(Version::key)
                .filter(fits)
                .toList();
    }

    private HsmObject only(List<HsmObject> versions, Predicate<HsmObject> fits, String state) {
        if (key.damage().isPresent() && target.label().equals(key.name())) {
            throw key.damage().get();
        }
        List<HsmObject> found = versions.isEmpty() ? publicKeys(fits) : versions;
        if (found.size() > 1) {
            throw Fault.TEMPLATE_INCOMPLETE.because("more than one key matches; choose one with --id or --unique-id: "
                    + found.stream()
                            .limit(MOST_LISTED)
                            .map(each -> KeyWording.quoted(each) + ", id "
                                    + HexFormat.of().formatHex(each.attributes().bytes(Cka.CKA_ID)) + ", unique id "
                                    + each.id())
                            .collect(Collectors.joining("; ")));
        }
        if (found.isEmpty()) {
            throw Fault.KEY_HANDLE_INVALID.because(
                    state.isEmpty()
                            ? "the token has no such key; `ferrohsm key list` shows its keys"
                            : "no such key is " + state + "; see `ferrohsm key list --state " + state + "`");
        }
        return found.get(0);
    }

    /**
     * Returns the public keys that have the target's label and pass the test. Callers use them if no version matches.
     */
    private List<HsmObject> publicKeys(Predicate<HsmObject> fits) {
        return key.objects().stream()
                .filter(each -> each.objectClass() == Cko.CKO_PUBLIC_KEY
                        && Version.labelOf(each).equals(target.label()))
                .filter(fits)
                .toList();
    }
}
