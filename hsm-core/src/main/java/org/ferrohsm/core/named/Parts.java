// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;

/**
 * Makes a version's public key and certificate follow it when it is relabelled, hidden, restored or destroyed, or
 * changes its state (invariant 3). Parts that a copy shares follow only the state.
 */
final class Parts {
    private final Draft draft;
    private final KeyChange change;

    private Parts(Draft draft) {
        this.draft = draft;
        this.change = draft.change;
    }

    static void follow(Draft draft) {
        Parts parts = new Parts(draft);
        for (Step step : draft.steps) {
            if (step.object != null && step.object.objectClass() == Cko.CKO_PRIVATE_KEY) {
                parts.follow(step, step.object);
            }
        }
    }

    private void follow(Step step, HsmObject key) {
        switch (step.action) {
            case ACTIVATE, SUSPEND, RESUME, RETIRE, COMPROMISE ->
                draft.parts.fitting(key).forEach(part -> move(step, part));
            case RELABEL, RENAME -> own(key).forEach(part -> relabel(step, part));
            case ARCHIVE -> own(key).forEach(part -> archive(step, part));
            case TRASH, DESTROY -> own(key).forEach(part -> dispose(step, part));
            case RECALL, RESTORE -> own(key).forEach(part -> reveal(step, part));
            case ADD, PRESENT, RETAG, CERTIFY, UNCERTIFY, DISABLE, ENABLE, SCHEDULE, ANNOTATE -> {}
        }
    }

    /** Returns the parts that belong to this key alone, except a certificate that the change replaces. */
    private List<HsmObject> own(HsmObject key) {
        return draft.parts.own(key).stream()
                .filter(part -> !change.deletes(part)
                        && Arrays.equals(
                                change.after(part).bytes(Cka.CKA_ID),
                                key.attributes().bytes(Cka.CKA_ID)))
                .toList();
    }

    /**
     * Returns whether a user can change an object. It must be modifiable and must not be a trusted certificate, which
     * only the SO can change.
     */
    static boolean isChangeable(HsmObject part) {
        return part.attributes().flag(Cka.CKA_MODIFIABLE) && !isTrustedCertificate(part);
    }

    static boolean isTrustedCertificate(HsmObject part) {
        return !part.isKey() && part.attributes().flag(Cka.CKA_TRUSTED);
    }

    /**
     * Gives a public key the new state of its private key. This includes the public keys of copies, because all copies
     * share one state.
     */
    private void move(Step step, HsmObject part) {
        KeyState state = KeyStatus.ofValue(change.after(part)).state();
        if (part.isKey() && !Version.isHidden(part) && follows(step, part, state)) {
            change.move(part, step.valueState().orElseThrow(), draft.time);
            step.parts.add(part);
        }
    }

    private static boolean follows(Step step, HsmObject part, KeyState state) {
        if (step.action == Action.ACTIVATE) {
            return state == KeyState.PLANNED;
        }
        if (step.undoesRevocation()) {
            return Moves.isRevoked(state);
        }
        return Moves.origins(Transition.valueOf(step.action.name()), part).contains(state);
    }

    /**
     * Gives a part the new label of its key, because Java and NSS find a key through the label of its certificate. A
     * certificate whose label differed from the key's keeps it.
     */
    private void relabel(Step step, HsmObject part) {
        HsmObject key = step.object();
        if (!part.isKey() && !Version.labelOf(part).equals(Version.labelOf(key))) {
            return;
        }
        if (!isChangeable(part)) {
            if (step.action == Action.RENAME && !isTrustedCertificate(part)) {
                throw Fault.ACTION_PROHIBITED.because(
                        "the key cannot be renamed: the CKA_MODIFIABLE of its " + EffectText.kind(part) + " is false");
            }
            step.staying.add(part);
            return;
        }
        AttributeSet after = change.after(key);
        AttributeSet.Builder renamed =
                change.after(part).without(VersionId.FAMILY).toBuilder().put(Cka.CKA_LABEL, after.bytes(Cka.CKA_LABEL));
        if (part.isKey() && after.contains(VersionId.FAMILY)) {
            renamed.put(VersionId.FAMILY, after.bytes(VersionId.FAMILY));
        }
        if (step.action == Action.RENAME) {
            Edits.requireSameRules(draft, part, renamed.build());
        }
        change.update(part, renamed.build());
        step.parts.add(part);
    }

    private void archive(Step step, HsmObject part) {
        if (isTrustedCertificate(part)) {
            step.staying.add(part);
        } else if (!Version.isHidden(part)) {
            change.move(part, KeyState.ARCHIVED, draft.time);
            step.parts.add(part);
        }
    }

    private void dispose(Step step, HsmObject part) {
        if (!Approvals.letsFollow(draft, step.object(), part)) {
            step.staying.add(part);
        } else if (step.action == Action.TRASH) {
            if (part.ownStatus().state() != KeyState.TRASHED) {
                change.move(part, KeyState.TRASHED, draft.time);
                step.parts.add(part);
            }
        } else {
            Certificates.remove(draft, part, false);
            step.parts.add(part);
        }
    }

    private void reveal(Step step, HsmObject part) {
        HsmObject key = step.object();
        KeyState hidden = part.ownStatus().state();
        if (hidden != KeyState.ARCHIVED && hidden != key.ownStatus().state()) {
            return;
        }
        change.update(part, KeyStatus.revealed(change.after(part)));
        step.parts.add(part);
        // Give the public key the present state of the value, which a change to a copy may have altered while this
        // version was hidden.
        KeyStatus value = change.status(key);
        KeyStatus own = change.status(part);
        if (part.isKey()
                && value.since() > own.since()
                && value.state() != own.state()
                && own.state() != KeyState.COMPROMISED) {
            change.move(part, value.state(), draft.time);
        }
    }
}
