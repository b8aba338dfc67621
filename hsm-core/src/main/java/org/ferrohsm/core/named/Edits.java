// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.named.Reservations.Reservation;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;

/** Plans changes of labels and tags. Both determine which rules apply to a key, and which clients can use it. */
final class Edits {
    private Edits() {}

    static void edit(Draft draft, NamedChange edit) {
        Targets targets = new Targets(draft, edit.target());
        List<HsmObject> all = draft.key.versions().stream().map(Version::key).toList();
        // Unrelated keys under one label are not versions of each other, so the caller must choose one of them.
        List<HsmObject> named = (targets.isWholeKey() && !draft.key.isAmbiguous()) ? all : List.of(targets.visible());
        HsmObject newest = named.get(named.size() - 1);
        draft.subject = Optional.of(newest.id());
        boolean isCurrent = draft.key.current().map(Version::id).equals(Optional.of(newest.id()));
        // A KMIP client does not regard the destroyed keys that had the same KMIP Name as versions of this key. They
        // stay in the trash under the old name.
        boolean leavesTrash = all.size() > 1
                && isClientsTrash(draft, all.stream().filter(key -> !key.id().equals(newest.id())), newest);
        boolean whole = targets.isWholeKey() || (isCurrent && !leavesTrash);
        // Java's key store passes an older version's present label, such as NAME@1. That is not a rename.
        Optional<String> name =
                edit.label().filter(label -> !label.equals(whole ? draft.key.name() : Version.labelOf(named.get(0))));
        edit.tags().ifPresent(tags -> retag(draft, named, tags));
        if (!targets.isWholeKey()
                && edit.label().equals(Optional.of(draft.key.name()))
                && isNewVersion(draft.key, newest)) {
            takeOver(draft, newest, edit.replacing());
        } else {
            name.ifPresent(label -> rename(draft, whole ? all : named, label, whole, edit.replacing()));
        }
        if (!edit.chain().isEmpty()) {
            Certificates.certify(draft, newest, edit.chain());
        }
    }

    private static void retag(Draft draft, List<HsmObject> keys, String tags) {
        if (draft.policy.isEmpty() && draft.authority == Authority.CLIENT && !tags.isEmpty()) {
            throw Reason.NO_POLICY.because(
                    "a key with tags cannot be used until a policy is in force: apply one first");
        }
        for (HsmObject key : keys) {
            AttributeSet after = withTags(draft, key, tags);
            if (!PolicyTags.of(after).equals(PolicyTags.of(key.attributes()))) {
                KnownTags.require(draft, after);
                draft.change.update(key, after);
                draft.add(Action.RETAG, draft.key, key, KeyWording.retagging(key.attributes(), after));
            }
        }
    }

    private static AttributeSet withTags(Draft draft, HsmObject key, String tags) {
        if (key.attributes().flag(Cka.CKA_MODIFIABLE) || !draft.isAdministered(key)) {
            requireModifiable(key);
            return draft.named.objects().withTags(key, tags);
        }
        HsmObject modifiable = key.seenAs(
                key.attributes().toBuilder().put(Cka.CKA_MODIFIABLE, true).build());
        return draft.named.objects().withTags(modifiable, tags).toBuilder()
                .put(Cka.CKA_MODIFIABLE, false)
                .build();
    }

    private static void rename(Draft draft, List<HsmObject> objects, String name, boolean whole, boolean replacing) {
        if (name.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("the new label cannot be empty");
        }
        NamedKey target = draft.read(name);
        if (replacing) {
            Additions.clear(draft, target);
        }
        boolean succeeds = replacing
                && objects.size() == 1
                && target.claimants().size() == 1
                && target.current().isPresent()
                && !target.name().equals(draft.key.name())
                && target.versions().stream().anyMatch(version -> !draft.change.deletes(version.key()));
        succeeds |= objects.size() == 1
                && target.damage().isEmpty()
                && !target.versions().isEmpty()
                && isClientsTrash(draft, target.versions().stream().map(Version::key), objects.get(0));
        if (!succeeds) {
            Numbers.requireFree(draft, target);
        }
        if (draft.parts.loose(target).stream().anyMatch(HsmObject::isKey)) {
            throw Reason.LABEL_TAKEN.because("a public key with that label already exists");
        }
        boolean arrives = objects.get(0).holdsSecret();
        Optional<Reservation> reserved = arrives
                ? NameAdmission.admit(draft, target, false, objects.get(0).attributes())
                : Optional.empty();
        if (reserved.isPresent() && objects.size() > 1) {
            throw Reason.POLICY_DENIED.because("the policy protects the name " + KeyWording.quoted(name)
                    + ", which can only take a key with one version");
        }
        for (HsmObject object : objects) {
            requireModifiable(object);
            AttributeSet before = draft.change.after(object);
            AttributeSet after = whole
                    ? withName(before, draft.key.name(), name)
                    : VersionId.changed(before, labelled(before, name));
            requireSameRules(draft, object, after);
            draft.needsAdministration |=
                    draft.isAdministered(object) && !Version.labelOf(object).isEmpty();
            draft.change.update(object, after);
            draft.add(Action.RENAME, draft.key, object, name);
        }
        if (succeeds || reserved.isPresent()) {
            makeNewest(draft, target, objects.get(0), reserved);
        }
    }

    /**
     * Returns whether the change is a KMIP client's, and all of {@code keys} are in the trash and belong to the same
     * client as {@code own}.
     */
    private static boolean isClientsTrash(Draft draft, Stream<HsmObject> keys, HsmObject own) {
        return draft.authority == Authority.KMIP
                && keys.allMatch(key -> key.ownStatus().state() == KeyState.TRASHED
                        && KmipKey.client(key.attributes()).equals(KmipKey.client(own.attributes())));
    }

    /**
     * Returns whether a program has just stored this key beside the current version, under the same label and without a
     * version number.
     */
    private static boolean isNewVersion(NamedKey key, HsmObject object) {
        List<Version> claimants = key.claimants();
        return claimants.size() == 2
                && claimants.stream().anyMatch(version -> version.id().equals(object.id()))
                && claimants.stream()
                        .allMatch(version -> key.objects().indexOf(version.key())
                                <= key.objects().indexOf(object))
                && !object.attributes().contains(VersionId.NUMBER)
                && VersionId.of(object.attributes()).created().isEmpty();
    }

    /**
     * Makes a key that shares the plain label with the current version the new current version. The other key is
     * destroyed only if {@code replacing} is true, and is otherwise kept as an older version.
     */
    private static void takeOver(Draft draft, HsmObject newVersion, boolean replacing) {
        requireModifiable(newVersion);
        HsmObject other = draft.key.claimants().stream()
                .map(Version::key)
                .filter(key -> !key.id().equals(newVersion.id()))
                .findFirst()
                .orElseThrow();
        if (replacing) {
            Moves.destroy(draft, draft.key, other);
        } else {
            draft.replaced = Optional.of(other);
        }
        makeNewest(draft, draft.key, newVersion, NameAdmission.admit(draft, draft.key, false, newVersion.attributes()));
    }

    private static void makeNewest(Draft draft, NamedKey key, HsmObject object, Optional<Reservation> reserved) {
        AttributeSet before = draft.change.after(object);
        AttributeSet tagged = Restrictions.withTags(before, NameAdmission.tagsOf(draft, reserved));
        if (!PolicyTags.of(tagged).equals(PolicyTags.of(before))) {
            draft.change.update(object, tagged);
        }
        if (reserved.isPresent()) {
            draft.remark = ", which then has " + KeyWording.retagging(AttributeSet.EMPTY, tagged) + " and was "
                    + (tagged.flag(Cka.CKA_LOCAL) ? "generated in this token" : "imported")
                    + (KmipKey.isHeld(tagged) ? " for the client " + KmipKey.client(tagged) + " to fetch" : "");
        }
        draft.change.put(object, VersionId.NUMBER, AttributeValue.of(Numbers.next(key, reserved)));
        Labels.makeWay(draft, key, object);
    }

    private static AttributeSet withName(AttributeSet version, String from, String to) {
        AttributeSet after = labelled(version, to + Version.labelOf(version).substring(from.length()));
        return version.contains(VersionId.FAMILY)
                ? after.toBuilder().put(VersionId.FAMILY, AttributeValue.of(to)).build()
                : after;
    }

    private static AttributeSet labelled(AttributeSet object, String label) {
        return object.toBuilder().put(Cka.CKA_LABEL, AttributeValue.of(label)).build();
    }

    private static void requireModifiable(HsmObject key) {
        if (!key.attributes().flag(Cka.CKA_MODIFIABLE)) {
            throw Fault.ACTION_PROHIBITED.because("the key cannot be changed: its CKA_MODIFIABLE is false");
        }
    }

    /**
     * Refuses a rename by a user or a KMIP client that would exempt the key from a policy rule, as C_SetAttributeValue
     * does. A change that also sets tags is not checked, because the administration approves it.
     */
    static void requireSameRules(Draft draft, HsmObject object, AttributeSet after) {
        if ((draft.authority == Authority.USER || draft.authority == Authority.KMIP)
                && !draft.has(Action.RETAG)
                && exempts(draft, object, after)) {
            throw draft.refuse(
                    AuditAction.OBJECT_CHANGE,
                    object,
                    Reason.POLICY_DENIED.because("the change would exempt the key from a policy rule"));
        }
    }

    static boolean exempts(Draft draft, HsmObject object, AttributeSet after) {
        if (draft.policy.isEmpty()) {
            return false;
        }
        PolicyDocument policy = draft.policy.get().policy();
        KeyFacts was = GovernedAction.facts(object);
        KeyFacts becomes = GovernedAction.facts(object.seenAs(after));
        // A rule for "fetch" overrides other rules, so a held key that newly comes under one is exempted too.
        boolean gainsFetch = KmipKey.isHeld(after)
                && policy.covers(GovernedOperation.FETCH, becomes)
                && !policy.covers(GovernedOperation.FETCH, was);
        // If the policy denies by default, any rule that a KMIP client's key newly comes under allows something more.
        boolean gainsRights = KmipKey.is(after)
                && !policy.allowsByDefault()
                && !policy.rulesFor(was).containsAll(policy.rulesFor(becomes));
        return gainsFetch || gainsRights || !policy.rulesFor(becomes).containsAll(policy.rulesFor(was));
    }
}
