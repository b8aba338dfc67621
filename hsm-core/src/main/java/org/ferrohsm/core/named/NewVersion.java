// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.named.Reservations.Reservation;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;

/**
 * A version that is being added. This class works out its number, the tags that it inherits from its name, and the
 * restrictions that it inherits from earlier keys with the same value.
 */
final class NewVersion {
    /**
     * The most versions that a client can give a key. They are limited because every response about a key lists all its
     * versions.
     */
    private static final int MOST_FOR_CLIENTS = 10_000;

    private final Draft draft;
    private final NamedKey key;
    private long number;
    private NameGuard.Past past = NameGuard.Past.NONE;
    private Optional<byte[]> formerId = Optional.empty();
    private Optional<String> olderLabel = Optional.empty();
    private Set<String> inherited = Set.of();

    /** The text for approvers about the new version's origin and tags. */
    private String detail = "";

    private String history = "";

    NewVersion(Draft draft) {
        this.draft = draft;
        this.key = draft.key;
        this.number = Numbers.next(key, NameAdmission.reservation(draft, key.name()));
    }

    long number() {
        return number;
    }

    String detail() {
        return detail + history;
    }

    /**
     * Looks for the key's value among the keys with tags or protection that the token has or has had. The new version
     * gets the restrictions of any that is found and, where possible, the number and CKA_ID of a destroyed one.
     *
     * @param takesId whether the version may get its former CKA_ID back; false if the caller has chosen one
     */
    void recognise(HsmObject secret, boolean takesId, boolean replacing) {
        // A preview leaves no audit record, so it must not confirm a guess at a held key that may be a password.
        if (draft.isPreview
                && draft.named.copiesOf(draft.session, secret).stream()
                        .anyMatch(copy -> KmipKey.mayBePassword(copy.attributes()))) {
            return;
        }
        past = draft.named.guard().past(draft.session.access(), secret);
        if (past.keys().isEmpty()) {
            return;
        }
        history = ", which the token has had as "
                + KeyWording.quoted(VersionId.family(past.keys().get(0))) + " and restricts as before";
        if (draft.policy
                .flatMap(activePolicy -> past.exempted(activePolicy.policy(), past.restrict(secret)))
                .isPresent()) {
            history += ", except for the rules for that label";
            NameAdmission.requireAdministration(
                    draft, "the token knows this key under a label that the policy has a rule for, so it");
        }
        past.gone().ifPresent(former -> {
            long own = VersionId.of(former).number();
            boolean isOlder = own < number - 1;
            boolean fits = VersionId.family(former).equals(key.name())
                    ? key.numbered(own).isEmpty() && !(isOlder && replacing)
                    : own >= number;
            if (fits) {
                draft.addsOlder = isOlder;
                number = own;
                formerId = Optional.of(former.bytes(Cka.CKA_ID)).filter(id -> takesId && id.length > 0);
                olderLabel = isOlder ? Optional.of(Labels.ofOlder(draft, own)) : Optional.empty();
            }
        });
    }

    /**
     * Gives a shared key on its front the version number from its group file, unless {@link #recognise} has already
     * given it its former number.
     */
    void keepNumber(HsmObject secret) {
        if (formerId.isPresent() || draft.addsOlder) {
            return;
        }
        long own = Version.of(secret).number();
        Numbers.requireNewest(key, own);
        if (past.keys().isEmpty()
                && NameAdmission.reservation(draft, key.name())
                        .filter(name -> name.highest() >= own)
                        .isPresent()) {
            throw Reason.LABEL_TAKEN.because(
                    "another key has been version " + own + " of this name: write a new group file");
        }
        number = own;
    }

    /**
     * Checks that the name can take another version, and destroys or marks the version that is replaced. It also
     * decides whether the administration must approve.
     */
    void begin(boolean replacing) {
        if (key.damage().isPresent()) {
            throw key.damage().get();
        }
        if ((draft.authority == Authority.CLIENT || draft.authority == Authority.KMIP)
                && key.versions().size() >= MOST_FOR_CLIENTS) {
            throw Fault.OPERATION_ACTIVE.because(
                    "the key already has " + MOST_FOR_CLIENTS + " versions: destroy old ones first");
        }
        Numbers.requireNoVersionLabel(draft, key.name());
        if (replacing) {
            Additions.clear(draft, key);
        } else {
            draft.replaced = key.claimants().stream()
                    .map(Version::key)
                    .filter(current -> !draft.addsOlder)
                    .reduce((older, newer) -> newer);
        }
        Optional<Reservation> reserved = NameAdmission.admit(draft, key, draft.replaced.isPresent(), draft.settings);
        inherited = draft.replaced.isPresent() ? Set.of() : NameAdmission.tagsOf(draft, reserved);
    }

    /**
     * Checks the requested tags, and describes the new version's origin and tags if approvers need to know them. Unlike
     * a rotation, this addition can replace the current version with a key that has other rules, or whose value
     * somebody knows.
     */
    void describe(String origin, AttributeSet asked) {
        KnownTags.require(draft, asked);
        if (draft.needsAdministration
                || (draft.policy.isPresent() && !key.claimants().isEmpty())) {
            AttributeSet tagged = past.keys().stream()
                    .reduce(
                            Restrictions.withTags(asked, inherited),
                            (all, former) -> Restrictions.withTags(all, PolicyTags.of(former)));
            detail = ", " + origin + " with " + KeyWording.retagging(AttributeSet.EMPTY, tagged);
            draft.policy.ifPresent(active -> warnOfFreeUses(active.policy(), tagged));
        }
    }

    /** Tells approvers which uses of the new version need no approval, although they do with an earlier version. */
    private void warnOfFreeUses(PolicyDocument policy, AttributeSet added) {
        policy.openUses(new KeyFacts(PolicyTags.of(added), added.number(Cka.CKA_CLASS, -1), key.name()))
                .filter(use -> added.flag(use.use().orElseThrow()))
                .filter(use -> key.versions().stream()
                        .anyMatch(earlier -> policy.openUses(GovernedAction.facts(earlier.key()))
                                .noneMatch(use::equals)))
                .forEach(use -> draft.remarks.add("the policy lets the new version " + use + " WITHOUT approval"));
    }

    /** Returns the private, secret or public key with the attributes with which it is to be stored. */
    HsmObject completed(HsmObject object) {
        AttributeSet.Builder attributes = (object.holdsSecret()
                        ? Settings.ofNew(
                                draft,
                                Restrictions.withTags(past.restrict(object).attributes(), inherited))
                        : object.attributes())
                .toBuilder();
        if (!object.holdsSecret() && KmipKey.is(draft.settings)) {
            attributes.putAll(KmipKey.ofPublicKey(draft.settings));
        }
        formerId.ifPresent(id -> attributes.put(Cka.CKA_ID, id));
        olderLabel.ifPresent(label -> attributes
                .put(Cka.CKA_LABEL, AttributeValue.of(label))
                .put(VersionId.FAMILY, AttributeValue.of(key.name())));
        if (object.holdsSecret() && VersionId.of(attributes.build()).number() != number) {
            attributes.put(VersionId.NUMBER, number);
        }
        return draft.newId
                .filter(id -> object.holdsSecret())
                .map(id -> draft.change.own(object.copied(
                        id,
                        attributes
                                .put(Cka.CKA_UNIQUE_ID, AttributeValue.of(id.toString()))
                                .build())))
                .orElseGet(() -> object.seenAs(attributes.build()));
    }
}
