// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;

/** What stands under a protected name without belonging to its key. Earlier releases let it in, or it was there before the policy. */
final class NameConflicts {
    private NameConflicts() {}

    /** A sentence for the operator on each thing that is wrong. */
    static List<String> report(NameGuard guard, TokenAccess access, NamedKey key) {
        List<String> found = new ArrayList<>();
        if (key.damage().isPresent()) {
            return found;
        }
        for (HsmObject object : key.objects()) {
            if (!Version.isHidden(object)) {
                toLabel(guard, access, object)
                        .ifPresent(why -> found.add(why + ": "
                                + (isMovable(guard, access, object)
                                        ? Clashes.repair(key) + " relabels it"
                                        : "it cannot be relabelled, so destroy it")));
                toId(guard, access, key, object).ifPresent(found::add);
                ask(guard, access, reserved -> Optional.of(object).filter(reserved::isBehindOlderKeys))
                        .ifPresent(behind ->
                                found.add("too many older keys have the CKA_ID of " + GovernedAction.quoted(behind)
                                        + " for the policy to protect it: give them other CKA_IDs"));
            }
        }
        key.current()
                .map(Version::key)
                .ifPresent(current -> ask(guard, access, reserved -> reserved.of(key.name()))
                        .filter(reserved -> !PolicyTags.of(current.attributes()).containsAll(reserved.tags()))
                        .ifPresent(reserved -> found.add("the current version of " + GovernedAction.quoted(key.name())
                                + " lacks tags that an earlier one had (" + String.join(", ", reserved.tags())
                                + "): unless that was approved, suspend it and see "
                                + ShellCommand.of("ferrohsm audit show").option("--key", key.name()))));
        found.addAll(freeCopies(guard, access, key));
        return found.stream().distinct().toList();
    }

    /** A copy that is older than the key's tags does not have them. */
    private static List<String> freeCopies(NameGuard guard, TokenAccess access, NamedKey key) {
        List<HsmObject> versions = ask(guard, access, reserved -> reserved.of(key.name())).stream()
                .flatMap(reserved -> key.versions().stream().map(Version::key))
                .toList();
        List<List<HsmObject>> copies = guard.index().withValuesOf(access, versions);
        return IntStream.range(0, versions.size())
                .boxed()
                .flatMap(at -> copies.get(at).stream()
                        .filter(copy -> !PolicyTags.of(copy.attributes())
                                .containsAll(PolicyTags.of(versions.get(at).attributes())))
                        .map(copy -> "the key " + GovernedAction.quoted(copy) + " is a copy of "
                                + GovernedAction.quoted(versions.get(at))
                                + " without its tags, and so without its rules: destroy it, or give it the same tags"))
                .toList();
    }

    private static Optional<String> toLabel(NameGuard guard, TokenAccess access, HsmObject object) {
        return ask(guard, access, reserved -> reserved.toStoredLabel(object));
    }

    /** A version that is gone may have left its own parts behind. */
    private static Optional<String> toId(NameGuard guard, TokenAccess access, NamedKey key, HsmObject object) {
        return ask(
                        guard,
                        access,
                        reserved -> reserved.toId(object)
                                .filter(objection -> objection.isCertain()
                                        && (object.holdsSecret()
                                                || reserved.covering(key.name()).isEmpty())))
                .map(
                        objection -> "the " + EffectText.kind(object) + " " + GovernedAction.quoted(object)
                                + " has the CKA_ID of another key, which the policy protects: destroy it, or give it another CKA_ID");
    }

    /** A damaged key has a sentence of its own, and must not hide the others. */
    private static <T> Optional<T> ask(
            NameGuard guard, TokenAccess access, Function<Reservations, Optional<T>> question) {
        try {
            return guard.ask(access, question);
        } catch (HsmException e) {
            if (!Transactions.isDamagedRow(e)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** One user must not move a key that the policy protects for its own sake. */
    private static boolean isMovable(NameGuard guard, TokenAccess access, HsmObject object) {
        String name = NamedKey.nameOf(object);
        return Parts.isChangeable(object)
                && (Spellings.namesOf(name).size() == 1
                        || ask(guard, access, reserved -> reserved.of(name)).isEmpty());
    }

    /** Gives the intruders among a name's objects the label {@code NAME@0}, which no version has. */
    static void evict(Draft draft, NamedKey key) {
        NameGuard guard = draft.named.guard();
        TokenAccess access = draft.session.access();
        for (HsmObject object : key.objects()) {
            if (toLabel(guard, access, object).isEmpty()
                    || NameGuard.isMoved(object.attributes(), draft.change.after(object))
                    || !isMovable(guard, access, object)) {
                continue;
            }
            String label = ask(guard, access, reserved -> reserved.covering(Spellings.of(object)))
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
     * Leaves no part of an earlier key under a protected name that gets a new one. Any user can store a certificate that would not
     * follow its key: an unmodifiable one, or one with another CKA_ID.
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

    /** It gets the label of its version, or {@code NAME@0} if that is gone. */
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
