// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.token.KeyRecords;
import org.ferrohsm.core.token.KeyRecords.By;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;

/**
 * Finds the names and CKA_IDs that a policy protects, and decides whether an object may have one of them. An instance
 * answers for one transaction.
 *
 * <p>Each method whose name begins with {@code to} returns the objection to an object's label or CKA_ID, or empty if
 * there is none.
 */
final class Reservations {
    /**
     * A name that the policy protects.
     *
     * @param tags the tags of the name's newest protected version, even if that version no longer exists
     * @param highest the highest number among the name's versions that no longer exist
     * @param isCertain false if a private object has the name, and only a login would show whether it is protected
     * @param client the KMIP client that created the newest protected version, or empty
     * @param isHeld whether that version is a held key, which that client may fetch
     */
    record Reservation(String name, Set<String> tags, long highest, boolean isCertain, String client, boolean isHeld) {

        /**
         * Returns whether a KMIP client would gain nothing by giving the name to this new key. That is so if the name's
         * last key belonged to the same client, and the new key is a held key only if the last one was too.
         */
        boolean isReusableFor(AttributeSet key) {
            return KmipKey.is(key) && client.equals(KmipKey.client(key)) && (isHeld || !KmipKey.isHeld(key));
        }
    }

    /**
     * The reason why an object may not have a label or a CKA_ID.
     *
     * @param isCertain false if the reason depends on private objects that cannot be read without a login, so that a
     *     login may remove the objection
     */
    record Objection(String text, boolean isCertain) {}

    private final Holders.Finder finder;
    private final KeyRecords records;
    private final PolicyDocument policy;

    Reservations(Holders.Finder finder, KeyRecords records, PolicyDocument policy) {
        this.finder = finder;
        this.records = records;
        this.policy = policy;
    }

    /**
     * Returns the reservation of exactly this name, or empty if the policy does not protect it. {@link #covering} also
     * considers other spellings.
     */
    Optional<Reservation> of(String name) {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Holders holders = versions(name);
        byte[] subject = name.getBytes(StandardCharsets.UTF_8);
        UUID token = finder.keys().token();
        finder.tx()
                .prefetch(() -> Stream.concat(
                                Stream.of(records.key(token, By.NAME, subject)),
                                lostRows(name).map(row -> records.key(token, By.LOST_ROW, row)))
                        .toList());
        Optional<AttributeSet> record = record(By.NAME, subject);
        long highest = record.map(each -> each.number(VersionId.HIGHEST, 0)).orElse(0L);
        Optional<AttributeSet> newest = Stream.concat(
                        record.stream(), holders.named(name).map(HsmObject::attributes))
                .filter(this::protects)
                .reduce((one, other) ->
                        VersionId.of(other).number() < VersionId.of(one).number() ? one : other);
        if (newest.isPresent() || policy.ruleNaming(name).isPresent() || wasLost(name)) {
            return Optional.of(new Reservation(
                    name,
                    newest.map(PolicyTags::of).orElse(Set.of()),
                    highest,
                    true,
                    newest.map(KmipKey::client).orElse(""),
                    newest.filter(KmipKey::isHeld).isPresent()));
        }
        return holders.hasUnread()
                ? Optional.of(new Reservation(
                        name,
                        Set.of(),
                        highest,
                        policy.protects(new KeyFacts(Set.of(), Cko.CKO_PRIVATE_KEY, name)),
                        "",
                        false))
                : Optional.empty();
    }

    /**
     * Returns whether a salvage has left out a key with this name that the policy may have protected. The lost key's
     * tags are unknown, so it is assumed to have had all of the policy's tags.
     */
    private boolean wasLost(String name) {
        return lostRows(name).anyMatch(row -> record(By.LOST_ROW, row).isPresent());
    }

    /** Returns the subjects of the {@code LOST_ROW} key records that {@link #wasLost} looks up for this name. */
    Stream<byte[]> lostRows(String name) {
        return Stream.of(Cko.CKO_PRIVATE_KEY, Cko.CKO_SECRET_KEY)
                .filter(objectClass -> policy.protects(new KeyFacts(policy.tags(), objectClass, name)))
                .flatMap(objectClass -> KeyRecords.lostRows(finder.keys(), objectClass, name).stream());
    }

    /**
     * Returns the reservation of a name that this label can be taken for, such as {@code NAME} for the label
     * {@code NAME@2}. Among several, it returns the closest one that is certain.
     */
    Optional<Reservation> covering(String label) {
        return Spellings.namesOf(label).stream()
                .flatMap(name -> of(name).stream())
                .reduce((nearer, further) -> nearer.isCertain ? nearer : further);
    }

    /** Returns whether the token currently has a protected version with this name. */
    boolean isInUse(String name) {
        return versions(name).named(name).anyMatch(key -> protects(key.attributes()));
    }

    private Holders versions(String name) {
        return finder.secrets(NamedKey.questions(name));
    }

    /**
     * Returns why an object may not get its label. Under a protected name, it objects to every private or secret key,
     * even to a new version of that name's key.
     *
     * @param leaves tests whether a stored object gives up its label in the same change
     */
    Optional<Objection> toNewLabel(HsmObject object, Predicate<HsmObject> leaves) {
        return covering(Spellings.of(object)).flatMap(reserved -> {
            String protects = "the policy protects the name " + KeyWording.quoted(reserved.name);
            if (object.holdsSecret()) {
                return Optional.of(new Objection(
                        protects + ", so no other key can have the label " + KeyWording.quoted(Spellings.of(object))
                                + ": choose another, or use `ferrohsm key rotate` or `key generate`",
                        reserved.isCertain));
            }
            Holders keys = finder.secrets(labelOf(object));
            if (!isOwn(object, reserved, keys)) {
                return Optional.of(new Objection(
                        protects + ", and this " + EffectText.kind(object) + " is not for its key with the label "
                                + KeyWording.quoted(object) + ": choose another label",
                        reserved.isCertain
                                && !(keys.hasUnread()
                                        && publicKeys(object, reserved).isEmpty())));
            }
            if (!object.isKey() && !object.attributes().flag(Cka.CKA_DESTROYABLE)) {
                return Optional.of(new Objection(
                        protects + ", and this certificate could never be removed: its CKA_DESTROYABLE is false",
                        reserved.isCertain));
            }
            return hidesAnother(object, labelOf(object), reserved.isCertain, leaves)
                    ? Optional.of(new Objection(
                            protects + ", whose key already has a " + EffectText.kind(object)
                                    + (object.isKey() ? "" : ": replace it with `ferrohsm cert import`"),
                            reserved.isCertain))
                    : Optional.empty();
        });
    }

    /**
     * Returns whether a new public key or certificate would displace a stored one for the same key, in a way that the
     * policy forbids. A second public key makes the name ambiguous. A second certificate in effect replaces the first,
     * and so avoids the rule for destroying it.
     *
     * @param place the label or the CKA_ID to search for
     */
    private boolean hidesAnother(HsmObject part, Template place, boolean isCertain, Predicate<HsmObject> leaves) {
        return finder.find(List.of(part.objectClass()), place).objects().stream()
                .filter(other -> !other.id().equals(part.id()) && !Version.isHidden(other) && !leaves.test(other))
                .filter(other -> fits(other, part))
                .anyMatch(other -> part.isKey()
                        ? isCertain || policy.locksParts()
                        : policy.covers(GovernedOperation.DESTROY, GovernedAction.facts(other)));
    }

    /**
     * Returns whether a public key or certificate belongs to the protected key. If the private key cannot be read
     * without a login, it is compared with that key's stored public key instead.
     */
    private boolean isOwn(HsmObject part, Reservation reserved, Holders keys) {
        return (keys.hasUnread() ? publicKeys(part, reserved).stream() : keys.named(reserved.name))
                .anyMatch(key -> fits(part, key));
    }

    private List<HsmObject> publicKeys(HsmObject part, Reservation reserved) {
        return finder.find(List.of(Cko.CKO_PUBLIC_KEY), labelOf(part))
                .named(reserved.name)
                .toList();
    }

    /**
     * Returns why a stored object does not belong under its label, so that a lookup of the label must not use it. Such
     * objects exist because earlier releases accepted them, or because they are older than the policy.
     */
    Optional<String> toStoredLabel(HsmObject object) {
        String label = Spellings.of(object);
        return Spellings.namesOf(label).stream()
                .filter(name -> !Spellings.isAside(label, name))
                .flatMap(name -> of(name).stream())
                .filter(reserved -> isForeign(object, reserved))
                .findFirst()
                .map(reserved -> "the " + EffectText.kind(object) + " " + KeyWording.quoted(label)
                        + " does not belong to the key " + KeyWording.quoted(reserved.name)
                        + (reserved.isCertain ? ", which the policy protects" : ""));
    }

    private boolean isForeign(HsmObject object, Reservation reserved) {
        boolean hasName = NamedKey.nameOf(object).equals(reserved.name);
        if (object.holdsSecret()) {
            return !hasName && reserved.isCertain;
        }
        Holders keys = finder.secrets(labelOf(object));
        if (isOwn(object, reserved, keys)) {
            return false;
        }
        if (!keys.hasUnread()) {
            // Accept a part that has the name if no key has its label: a version that no longer exists may have left it
            // behind.
            return reserved.isCertain && !(hasName && keys.objects().isEmpty());
        }
        boolean isPlain = Version.labelOf(object).equals(reserved.name);
        return !publicKeys(object, reserved).isEmpty()
                || (reserved.isCertain
                        && !isPlain
                        && !finder.find(List.of(Cko.CKO_PUBLIC_KEY), labelOf(object))
                                .objects()
                                .isEmpty());
    }

    /**
     * Returns why an object may not get its CKA_ID. Besides the check of {@link #toId}, it objects to a second public
     * key or certificate for a protected key. That object would displace the first one, because the newest one with the
     * key's CKA_ID is used, whatever its label.
     */
    Optional<Objection> toNewId(HsmObject object, Predicate<HsmObject> leaves) {
        Optional<Objection> foreign = toId(object);
        if (foreign.isPresent() || object.holdsSecret() || (object.isKey() && !policy.locksParts())) {
            return foreign;
        }
        Holders keys = sameId(object);
        // If a key with this CKA_ID also has the object's label, the object belongs to that key alone, and toNewLabel
        // decides.
        boolean isBesideKey =
                keys.objects().stream().anyMatch(key -> Version.labelOf(key).equals(Version.labelOf(object)));
        return ifProtected(
                        keys,
                        "the key with this CKA_ID already has "
                                + (object.isKey()
                                        ? "a public key: choose another CKA_ID"
                                        : "a certificate: replace it with `ferrohsm cert import`"))
                .filter(objection -> !isBesideKey && hidesAnother(object, idOf(object), objection.isCertain, leaves));
    }

    /**
     * Returns why an object may not change its CKA_ID. The CKA_ID of a protected key is fixed, because it contains the
     * version's number and ties the parts to the version.
     *
     * <p>There are three exceptions. A program may give a key its first CKA_ID, may change a CKA_ID that belongs to
     * another key, and may make a change that the administration has to approve.
     */
    Optional<Objection> toOtherId(HsmObject before, AttributeSet after) {
        if (before.isKey() && policy.administersUsesOf(GovernedAction.facts(before))) {
            return Optional.empty();
        }
        boolean isFirst = before.attributes().bytes(Cka.CKA_ID).length == 0
                && VersionId.of(before.attributes()).number()
                        == VersionId.of(after).number();
        return ifProtected(
                        before.holdsSecret() ? new Holders(List.of(before), false) : sameId(before),
                        "this " + EffectText.kind(before) + " keeps its CKA_ID, which the policy protects")
                .filter(objection -> !isFirst && toId(before).isEmpty());
    }

    /**
     * Returns "label" or "CKA_ID" if this is a protected key that a lookup of that attribute does not reach. A lookup
     * reads only the oldest matches, so that happens if too many older keys have the same label or CKA_ID.
     */
    Optional<String> behindOlderKeys(HsmObject key) {
        if (!key.holdsSecret() || !protects(key.attributes())) {
            return Optional.empty();
        }
        if (key.attributes().bytes(Cka.CKA_ID).length > 0 && !anyProtected(sameId(key))) {
            return Optional.of("CKA_ID");
        }
        String name = NamedKey.nameOf(key);
        return name.isEmpty() || isInUse(name) ? Optional.empty() : Optional.of("label");
    }

    private Optional<Objection> ifProtected(Holders keys, String text) {
        boolean isCertain = anyProtected(keys);
        return isCertain || keys.hasUnread() ? Optional.of(new Objection(text, isCertain)) : Optional.empty();
    }

    private boolean anyProtected(Holders keys) {
        return keys.objects().stream().anyMatch(key -> protects(key.attributes()));
    }

    private Holders sameId(HsmObject object) {
        return object.attributes().bytes(Cka.CKA_ID).length == 0
                ? new Holders(List.of(), false)
                : finder.secrets(idOf(object));
    }

    /**
     * Returns an objection if an object's CKA_ID belongs to another key that the policy protects. The text does not
     * name that key, because a remote client may have no right to see it.
     */
    Optional<Objection> toId(HsmObject object) {
        byte[] id = object.attributes().bytes(Cka.CKA_ID);
        if (id.length == 0) {
            return Optional.empty();
        }
        Template wanted = idOf(object);
        Holders holders = finder.secrets(wanted);
        List<HsmObject> others = holders.objects().stream()
                .filter(key -> !key.id().equals(object.id()))
                .toList();
        Optional<AttributeSet> gone =
                record(By.ID, id).filter(key -> of(VersionId.family(key)).isPresent());
        Set<String> names = Stream.concat(
                        gone.stream(),
                        others.stream().map(HsmObject::attributes).filter(this::protects))
                .map(VersionId::family)
                .collect(Collectors.toSet());
        if (names.isEmpty() && !holders.hasUnread()) {
            return Optional.empty();
        }
        boolean belongs = object.holdsSecret()
                ? names.contains(NamedKey.nameOf(object))
                        || others.stream().anyMatch(key -> finder.hasValueOf(key, object))
                        || gone.filter(key -> Arrays.equals(
                                        key.bytes(Cka.CKA_VALUE),
                                        records.valueOf(finder.keys().token(), object)))
                                .isPresent()
                : (holders.hasUnread()
                                ? finder.find(List.of(Cko.CKO_PUBLIC_KEY), wanted)
                                        .objects()
                                : others)
                        .stream().anyMatch(key -> fits(object, key));
        return belongs
                ? Optional.empty()
                : Optional.of(new Objection(
                        "the CKA_ID " + HexFormat.of().formatHex(id)
                                + " belongs to another key, which the policy protects",
                        !names.isEmpty()));
    }

    /**
     * Returns whether a public key or certificate has the public key of {@code key}. An RSA private key without its
     * public exponent does not reveal its public key, so every part is accepted for it.
     */
    private static boolean fits(HsmObject part, HsmObject key) {
        PublicKeyBits bits = PublicKeyBits.of(key);
        return bits.isKnown()
                ? bits.equals(PublicKeyBits.of(part)) && (!part.isKey() || part.keyType() == key.keyType())
                : key.objectClass() == Cko.CKO_PRIVATE_KEY;
    }

    private static Template labelOf(HsmObject object) {
        return Template.builder()
                .put(Cka.CKA_LABEL, object.attributes().bytes(Cka.CKA_LABEL))
                .build();
    }

    private static Template idOf(HsmObject object) {
        return Template.builder()
                .put(Cka.CKA_ID, object.attributes().bytes(Cka.CKA_ID))
                .build();
    }

    private boolean protects(AttributeSet key) {
        return policy.protects(GovernedAction.facts(key));
    }

    private Optional<AttributeSet> record(By by, byte[] subject) {
        return records.get(finder.tx(), finder.keys().token(), by, subject);
    }
}
