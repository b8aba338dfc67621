// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.object.VersionSettings;

/**
 * Plans the addition of a key's next version and the retirement of older ones, and refuses what the caller's
 * {@link Authority} does not cover.
 */
final class Rotations {
    private Rotations() {}

    /**
     * Generates the key's next version.
     *
     * @param retires whether the active versions are retired; otherwise they stay in use, as in Vault
     */
    static void rotate(Draft draft, boolean retires) {
        HsmObject model = model(draft);
        if (SharedKey.is(model.attributes())) {
            throw Fault.ACTION_PROHIBITED.because(
                    "the key is shared, so its next version needs a dealing: use `ferrohsm cosigner group --rotate` on the front");
        }
        if (retires && !draft.key.claimants().stream().allMatch(Version::isModifiable)) {
            throw Fault.ACTION_PROHIBITED.because("rotation renames the key, but its CKA_MODIFIABLE is false");
        }
        if (draft.authority == Authority.CLIENT && !VersionSettings.allowsRotation(model.attributes())) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the key was imported without \"allow_rotation\": import its next version, or use `ferrohsm key rotate`");
        }
        if (draft.change.status(model).state() == KeyState.ACTIVE) {
            requireCovered(draft, model, model);
        }
        // A suspended or compromised version keeps its state, because retiring it would allow more uses. A version that
        // a KMIP client has created or edited keeps its state too, because the client never learns of the next version.
        List<HsmObject> retired = retires
                ? active(draft, draft.key.visible()).stream()
                        .filter(key -> !KmipKey.isKnownToClient(key.attributes()))
                        .toList()
                : List.of();
        retired.forEach(key -> requireCovered(draft, key, model));
        new Additions(draft).succeed(model);
        retired.forEach(key -> retire(draft, key));
    }

    /**
     * Refuses a client's import of a new version for a name that is in use, if there is a policy or the key has tags.
     * Somebody may know the value of an imported key, so only the administration can approve it as the next version.
     */
    static void requireImportable(Draft draft) {
        if (draft.key.visible().stream()
                .anyMatch(version ->
                        draft.policy.isPresent() || PolicyTags.has(version.key().attributes()))) {
            throw Fault.ACTION_PROHIBITED.because(
                    "under a policy, a client cannot import a new version: for a key pair, use `ferrohsm key import`");
        }
        draft.replaced.ifPresent(current -> requireCovered(draft, current, current));
    }

    static void retireBelow(Draft draft, long number) {
        List<Version> older = draft.key.visible().stream()
                .filter(version -> version.number() < number)
                .toList();
        for (Version version : older) {
            // Refuse a suspended version. Retiring it would let it decrypt again, and leaving it suspended would let
            // `key resume` make it active below the minimum version.
            if (Additions.mayBeInUse(version.key())
                    && draft.change.status(version.key()).state() == KeyState.SUSPENDED) {
                throw Fault.ACTION_PROHIBITED.because(
                        "version " + version.number()
                                + " is suspended, so nothing was retired: use `ferrohsm key retire` or `key compromise` for it first");
            }
        }
        for (HsmObject key : active(draft, older)) {
            requireCovered(draft, key, key);
            retire(draft, key);
        }
    }

    static void retireActive(Draft draft) {
        active(draft, draft.key.visible()).forEach(key -> retire(draft, key));
    }

    private static void retire(Draft draft, HsmObject key) {
        draft.change.move(key, KeyState.RETIRED, draft.time);
        draft.add(Action.RETIRE, draft.key, key, "");
    }

    private static List<HsmObject> active(Draft draft, List<Version> versions) {
        return versions.stream()
                .map(Version::key)
                .filter(key ->
                        Additions.mayBeInUse(key) && draft.change.status(key).state() == KeyState.ACTIVE)
                .toList();
    }

    /** Returns the version whose attributes the next version copies. */
    private static HsmObject model(Draft draft) {
        NamedKey key = draft.key;
        if (key.name().isEmpty()) {
            throw Fault.ACTION_PROHIBITED.because("a key needs a label to be rotated");
        }
        List<Version> claimants = key.claimants();
        long kinds = claimants.stream()
                .map(version -> List.of(
                        version.key().keyType(), PolicyTags.of(version.key().attributes())))
                .distinct()
                .count();
        long unnumbered = claimants.stream()
                .filter(version ->
                        VersionId.of(version.key().attributes()).created().isEmpty())
                .count();
        if (kinds > 1 || (key.isAmbiguous() && (unnumbered > 1 || draft.authority != Authority.USER))) {
            throw Fault.ACTION_PROHIBITED.because(
                    "several keys have that label, and they are unrelated or have different tags: rename all but one, or use `ferrohsm key repair`");
        }
        return (claimants.isEmpty() ? key.visible() : claimants)
                .stream()
                        .reduce((older, newer) -> newer)
                        .orElseThrow(() -> key.damage()
                                .orElseGet(() -> Fault.KEY_HANDLE_INVALID.because(
                                        "the token has no private or secret key with that label")))
                        .key();
    }

    /**
     * Refuses to let a client or a job rotate or retire a key where a permission given in advance is not enough.
     *
     * <p>One case is a key that can derive: a retired key cannot, so the data that depends on it would be lost.
     * Another, under a policy, is an imported key: whoever imports a value chooses its tags and name, and could use
     * them to retire somebody else's key with that value. A job is also refused if the versions have different tags.
     */
    private static void requireCovered(Draft draft, HsmObject key, HsmObject model) {
        boolean derives = key.attributes().flag(Cka.CKA_DERIVE);
        boolean imported = draft.policy.isPresent() && !key.attributes().flag(Cka.CKA_LOCAL);
        if (draft.authority == Authority.CLIENT && (derives || imported)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "a client cannot rotate or retire a key that can derive or, under a policy, one that was imported: use `ferrohsm key rotate`");
        }
        if (draft.authority != Authority.JOB) {
            return;
        }
        if (imported) {
            throw Fault.FUNCTION_REJECTED.because(
                    "the key was not generated in this token, so its first rotation needs approval: use `ferrohsm key rotate`");
        }
        if (derives) {
            throw Fault.ACTION_PROHIBITED.because(
                    "a retired key cannot derive: use `ferrohsm key rotate` if no data depends on that");
        }
        if (!PolicyTags.of(key.attributes()).equals(PolicyTags.of(model.attributes()))) {
            throw Fault.FUNCTION_REJECTED.because("its versions have different tags: use `ferrohsm key rotate`");
        }
    }
}
