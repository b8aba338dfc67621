// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.crypto.object.HsmObject;

/** A change to a named key, as its caller requests it. {@link NamedKeys} works out its further effects. */
public final class Change {
    private final Consumer<Draft> planner;

    Change(Consumer<Draft> planner) {
        this.planner = planner;
    }

    void plan(Draft draft) {
        planner.accept(draft);
    }

    public static Change of(NamedChange change) {
        return new Change(draft -> plan(draft, change));
    }

    /** Returns a change that generates a version like the newest, and leaves the older versions in use. */
    public static Change addVersion() {
        return new Change(draft -> Rotations.rotate(draft, false));
    }

    /** Returns a change that retires the active versions whose numbers are below {@code number}. */
    public static Change retireBelow(long number) {
        return new Change(draft -> Rotations.retireBelow(draft, number));
    }

    /**
     * Returns a change that generates a version because the rotation period of the newest has passed. It does nothing
     * if automatic rotation no longer applies to the key, for example because the key has been suspended.
     */
    public static Change addScheduledVersion() {
        return new Change(draft -> {
            if (draft.key
                    .current()
                    .filter(version -> Settings.objection(draft, version.key()).isEmpty())
                    .isPresent()) {
                Rotations.rotate(draft, false);
            }
        });
    }

    /**
     * Returns a change that retires the versions below {@code retireBelow}, disables those below {@code disableBelow},
     * and sets the rotation period to {@code rotateAfter} seconds. A negative argument leaves its setting unchanged.
     */
    public static Change configure(long retireBelow, long disableBelow, long rotateAfter) {
        return new Change(draft -> {
            Rotations.retireBelow(draft, retireBelow);
            if (disableBelow >= 0) {
                Settings.disableBelow(draft, disableBelow);
            }
            if (rotateAfter >= 0) {
                Settings.schedule(draft, rotateAfter);
            }
        });
    }

    /**
     * Returns a copy of this change whose new key also gets these attributes, which are those of
     * {@code VersionSettings}.
     */
    public Change with(AttributeSet settings) {
        return new Change(draft -> {
            draft.settings = settings;
            plan(draft);
        });
    }

    /**
     * Returns a change that adds the objects which a dealing, the distribution of a shared key's shares, has produced.
     * The private key is the last object.
     */
    static Change addShared(List<HsmObject> objects, boolean retires) {
        return new Change(draft -> {
            new Additions(draft).shared(objects);
            if (retires && !draft.addsOlder) {
                Rotations.retireActive(draft);
            }
        });
    }

    /** Returns a change that stores a public key alone. It is refused if a key or certificate already has the name. */
    public static Change addPublicKey(Template template) {
        return new Change(draft -> new Additions(draft).publicKeyAlone(template));
    }

    public static Change move(List<UUID> keys, Transition transition) {
        return new Change(draft -> objects(draft, keys).forEach(key -> Moves.move(draft, key, transition)));
    }

    /**
     * Returns a change that applies a transition for an HTTP client. Without {@code wholeKey}, the transition must be
     * valid for each of {@code versions}. With it, the client has named the key and not a version, and the change
     * selects the versions to which the transition applies.
     */
    public static Change moveForClient(List<UUID> versions, Transition transition, boolean wholeKey) {
        return new Change(draft -> ClientMoves.move(draft, objects(draft, versions), transition, wholeKey));
    }

    public static Change destroy(List<UUID> versions) {
        return new Change(draft -> objects(draft, versions).forEach(key -> Moves.destroy(draft, draft.key, key)));
    }

    /**
     * Returns a change that adds an unwrapped key as a new version.
     *
     * @param unwrapper unwraps the key. It gets the template with the key's label and CKA_ID, and a description of the
     *     change for approvers
     * @param publicKey returns the template of the public key to store with the unwrapped key, if there is one
     */
    public static Change unwrap(
            Template template,
            BiFunction<Template, String, KeyService.Unwrapped> unwrapper,
            Function<HsmObject, Optional<Template>> publicKey) {
        return new Change(draft -> new Additions(draft).unwrap(unwrapper, template, publicKey));
    }

    private static List<HsmObject> objects(Draft draft, List<UUID> ids) {
        Set<UUID> wanted = Set.copyOf(ids);
        List<HsmObject> found = draft.key.objects().stream()
                .filter(object -> wanted.contains(object.id()))
                .toList();
        if (found.size() != wanted.size()) {
            throw NamedKeys.conflict();
        }
        return found;
    }

    private static void plan(Draft draft, NamedChange change) {
        Targets targets = new Targets(draft, change.target());
        switch (change.kind()) {
            case GENERATE -> new Additions(draft).generate(required(change.material()), change.replacing());
            case CREATE -> new Additions(draft).create(required(change.material()), change);
            case KEEP -> new Additions(draft).keep(required(change.material()), change);
            case ROTATE -> {
                if (!targets.isWholeKey() && !draft.key.versions().isEmpty()) {
                    throw Fault.ACTION_PROHIBITED.because(
                            "this version has already been replaced: rotate the key by its name");
                }
                Rotations.rotate(draft, true);
            }
            case MOVE -> {
                Transition transition = required(change.transition());
                targets.toMove(transition).forEach(key -> Moves.move(draft, about(draft, key), transition));
            }
            case DESTROY -> Moves.destroy(draft, draft.key, targets.visible());
            case EDIT -> Edits.edit(draft, change);
            case CERTIFY -> Certificates.certify(draft, about(draft, certified(draft, targets)), change.chain());
            case STORE_CERTIFICATE ->
                Certificates.store(draft, required(change.chain().stream().findFirst()), change.replacing());
            case REPAIR -> {
                if (draft.key.objects().isEmpty()) {
                    throw Fault.KEY_HANDLE_INVALID.because(
                            "the token has no such key; `ferrohsm key list` shows its keys");
                }
                Labels.repair(draft);
            }
        }
    }

    private static HsmObject certified(Draft draft, Targets targets) {
        HsmObject key = draft.key
                .current()
                .filter(current -> targets.isWholeKey())
                .map(Version::key)
                .orElseGet(targets::visible);
        if (!key.isKey() || Version.isHidden(key)) {
            throw Fault.KEY_HANDLE_INVALID.because(
                    "only a key that is neither archived nor in the trash can get a certificate");
        }
        return key.holdsSecret()
                ? key
                : draft.parts.owners(key).stream().findFirst().orElse(key);
    }

    private static HsmObject about(Draft draft, HsmObject key) {
        draft.subject = Optional.of(key.id());
        return key;
    }

    private static <T> T required(Optional<T> value) {
        return value.orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the change lacks a field that its kind needs"));
    }
}
