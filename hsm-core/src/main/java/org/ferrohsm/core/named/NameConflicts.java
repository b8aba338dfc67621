// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Optional;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.VersionId;

/**
 * Relabels the objects under a protected name that do not belong to its key. An earlier release may have accepted them,
 * or they were stored before the policy.
 */
final class NameConflicts {
    private NameConflicts() {}

    /**
     * Gives the foreign objects among those of {@code key} the label {@code NAME@0}, where {@code NAME} is the
     * protected name. No version has that label.
     */
    static void evict(Draft draft, NamedKey key) {
        NameInspection.inForce(draft.named.guard(), draft.session.access())
                .ifPresent(inspection -> evict(draft, key, inspection));
    }

    private static void evict(Draft draft, NamedKey key, NameInspection inspection) {
        for (HsmObject object : key.objects()) {
            if (inspection.toLabel(object).isEmpty()
                    || NameGuard.isMoved(object.attributes(), draft.change.after(object))
                    || !inspection.isMovable(object)) {
                continue;
            }
            String label = inspection
                            .ask(reserved -> reserved.covering(Spellings.of(object)))
                            .orElseThrow()
                            .name() + "@0";
            draft.change.update(
                    object,
                    VersionId.changed(
                            object.attributes(),
                            draft.change.after(object).toBuilder()
                                    .put(Cka.CKA_LABEL, AttributeValue.of(label))
                                    .build()));
            draft.add(Action.RELABEL, key, object, label);
        }
    }

    /**
     * Relabels every public key and certificate of an earlier key that would keep the plain label when a protected name
     * gets a new key. This is needed because any user can store a certificate that does not follow its key: an
     * unmodifiable one, or one with another CKA_ID.
     */
    static void clearName(Draft draft) {
        for (Step step : draft.steps(Action.ADD, Action.RENAME)) {
            String name = step.action == Action.ADD ? draft.key.name() : step.detail;
            if (draft.addsOlder
                    || (step.object != null && !step.object.holdsSecret())
                    || NameAdmission.reservation(draft, name).isEmpty()) {
                continue;
            }
            NamedKey key = name.equals(draft.key.name()) ? draft.key : draft.read(name);
            PublicKeyBits newest = step.object == null ? PublicKeyBits.NONE : PublicKeyBits.of(step.object);
            key.objects().stream()
                    .filter(part -> NamedKey.isPart(part) && !draft.change.deletes(part))
                    .filter(part -> Version.labelOf(draft.change.after(part)).equals(name))
                    .filter(part -> !PublicKeyBits.of(part).matches(newest))
                    .forEach(part -> moveAside(draft, key, part));
        }
    }

    /** Gives a public key or certificate the label of its version, or {@code NAME@0} if that version is gone. */
    private static void moveAside(Draft draft, NamedKey key, HsmObject part) {
        Optional<String> own = key.versions().stream()
                .filter(version -> !draft.removes(version, key))
                .filter(version -> PublicKeyBits.of(part).matches(PublicKeyBits.of(version.key())))
                .map(version -> Version.labelOf(draft.change.after(version.key())))
                .findFirst();
        String label = own.orElse(key.name() + "@0");
        if (label.equals(key.name())) {
            return;
        }
        draft.change.put(part, Cka.CKA_LABEL, AttributeValue.of(label));
        if (own.isPresent() && part.isKey()) {
            draft.change.put(part, VersionId.FAMILY, AttributeValue.of(key.name()));
        }
        draft.steps(Action.RELABEL)
                .forEach(step -> step.staying.removeIf(each -> each.id().equals(part.id())));
        draft.add(Action.RELABEL, key, part, label);
    }
}
