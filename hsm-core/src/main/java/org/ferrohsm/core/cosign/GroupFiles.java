// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.CosignerOperations.GroupOrder;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.named.KeyLookup;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.Numbers;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.threshold.Card;
import org.ferrohsm.core.threshold.Epoch;
import org.ferrohsm.core.threshold.FrontKey;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.core.threshold.Links;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;

/** Writes group files on the front, and checks that one fits the key as it is now. */
public record GroupFiles(NamedKeys named, SharedObjects objects, Links links) {
    public Group write(Session session, GroupOrder order) {
        NamedKeys.requireUser(session);
        List<Card> cards = order.cards().stream().map(Card::decode).toList();
        Group.Kind kind = Group.Kind.valueOf(order.purpose().name());
        Group group = kind == Group.Kind.AFTER ? after(session, cards, order) : first(session, kind, cards, order);
        check(session, group);
        return group;
    }

    private Group first(Session session, Group.Kind kind, List<Card> cards, GroupOrder order) {
        Optional<HsmObject> key =
                kind == Group.Kind.NEW ? Optional.empty() : Optional.of(current(session, order.label()));
        Optional<HsmObject> whole = key.filter(each -> kind == Group.Kind.SPLIT);
        whole.ifPresent(each -> requireSplittable(session, each));
        return new Group(
                kind,
                order.label(),
                key.map(GroupFiles::tags).orElseGet(() -> Group.sorted(order.tags())),
                (int) Math.max(0, Math.min(order.threshold(), Integer.MAX_VALUE)),
                cards,
                session.access().token(),
                whole.map(HsmObject::id).orElseGet(() -> Identities.dated(named.random(), named.clock())),
                1,
                whole.map(SharedObjects::publicKeyOf).orElseGet(Group.PublicKey::unknown),
                new byte[0],
                List.of(),
                Identities.next(named.random()),
                Optional.of(whole.map(each -> frontKey(session, each))
                        .orElseGet(() -> nextVersion(session, order.label()))));
    }

    private static FrontKey frontKey(Session session, HsmObject key) {
        return new FrontKey(
                session.access().token(),
                VersionId.of(key.attributes()).number(),
                key.attributes().bytes(Cka.CKA_ID));
    }

    private FrontKey nextVersion(Session session, String label) {
        long number = named.nextNumber(session, label);
        return new FrontKey(session.access().token(), number, VersionId.next(number, named.clock(), named.random()));
    }

    private Group after(Session session, List<Card> cards, GroupOrder order) {
        Group previous = Group.decode(
                order.previous().orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the previous group file is missing")));
        List<Card> members = cards.isEmpty() ? previous.members() : cards;
        if (!previous.front().equals(session.access().token())) {
            return takeOver(session, members, previous, order);
        }
        HsmObject key = key(session, previous)
                .filter(SharedObjects::isFrontKey)
                .filter(each -> Epoch.of(each).group().hasDigest(previous.digest()))
                .orElseThrow(
                        () -> Fault.ARGUMENTS_BAD.because(
                                "the front's key is not in that file's epoch: name the file whose fingerprint `ferrohsm key show` prints, or first run `ferrohsm key share` with this one"));
        if (NamedKey.of(session.access(), key)
                .current()
                .filter(version -> version.id().equals(key.id()))
                .isEmpty()) {
            throw Fault.ACTION_PROHIBITED.because("only the current version of a key can get new shares");
        }
        return next(Epoch.of(key), members, NamedKey.nameOf(key), tags(key), frontKey(session, key));
    }

    /** Names this token as the front. That takes effect only through the members, whose operators are shown it. */
    private Group takeOver(Session session, List<Card> members, Group previous, GroupOrder order) {
        // The first file of a generated key does not have its public key.
        Epoch epoch = new Relay(links, previous).inUse();
        Optional<HsmObject> key = key(session, previous);
        if (key.isPresent()) {
            return next(epoch, members, NamedKey.nameOf(key.get()), tags(key.get()), frontKey(session, key.get()));
        }
        String label = order.label().isEmpty() ? previous.label() : order.label();
        return next(
                epoch,
                members,
                label,
                order.label().isEmpty() ? previous.tags() : Group.sorted(order.tags()),
                previous.frontKey()
                        .map(old -> new FrontKey(session.access().token(), old.number(), old.id()))
                        .orElseGet(() -> nextVersion(session, label)));
    }

    private Group next(Epoch epoch, List<Card> members, String label, String tags, FrontKey frontKey) {
        Group previous = epoch.group();
        return new Group(
                Group.Kind.AFTER,
                label,
                tags,
                previous.threshold(),
                members,
                previous.token(),
                previous.object(),
                previous.epoch() + 1,
                epoch.publicKey(),
                previous.digest(),
                previous.members(),
                Identities.next(named.random()),
                Optional.of(frontKey));
    }

    /** The key that a file is about, if the front has it yet. */
    static Optional<HsmObject> key(Session session, Group group) {
        return Optional.ofNullable(session.access().load(group.object()));
    }

    /** Refuses a file that the front could not put into effect. */
    void check(Session session, Group group) {
        requireOwn(session, group);
        Optional<HsmObject> key = key(session, group);
        if (key.isEmpty()) {
            checkNew(session, group);
        } else if (!SharedObjects.isFrontKey(key.get())) {
            requireSplittable(session, key.get());
            requireSameKey(key.get(), group);
            // The shares get the file's label and tags, and so the co-signers' rules for those.
            if (group.kind() == Group.Kind.SPLIT
                    && !(NamedKey.nameOf(key.get()).equals(group.label())
                            && tags(key.get()).equals(group.tags()))) {
                throw Fault.ARGUMENTS_BAD.because(
                        "the key has another label or other tags than the group file: change them back, or write a new file");
            }
        } else if (!Epoch.of(key.get()).group().hasDigest(group.digest())) {
            Group present = Epoch.of(key.get()).group();
            if (present.epoch() >= group.epoch()) {
                throw Fault.OPERATION_ACTIVE.because("the key is already in epoch " + present.epoch()
                        + ", from the group " + present.fingerprint() + ": use that file");
            }
            requireSameKey(key.get(), group);
        }
    }

    private void checkNew(Session session, Group group) {
        objects.requireKnownTags(session, group);
        List<Version> versions = NamedKey.read(session.access(), group.label()).versions();
        if (versions.isEmpty()) {
            return;
        }
        // A restored front may be a rotation behind, and so get an AFTER for a version that it does not have.
        if (group.kind() != Group.Kind.ROTATE && group.kind() != Group.Kind.AFTER) {
            throw Reason.LABEL_TAKEN.because("a key with the label " + KeyWording.quoted(group.label())
                    + " exists: choose another label, or use --rotate or --split");
        }
        // Said now, so that the members do not move to an epoch that this front cannot store.
        group.frontKey()
                .filter(key -> group.kind() == Group.Kind.AFTER)
                .ifPresent(key -> Numbers.requireNewest(NamedKey.read(session.access(), group.label()), key.number()));
        HsmObject current = current(session, group.label());
        if (Derivation.of(current.attributes().get(Cka.CKA_ALLOWED_MECHANISMS)) != Derivation.NONE) {
            throw Fault.KEY_TYPE_INCONSISTENT.because(
                    "the key has a derived key for each context, which co-signers cannot compute");
        }
        if (current.objectClass() != Cko.CKO_PRIVATE_KEY
                || SharedKey.isShare(current)
                || !tags(current).equals(group.tags())
                || current.keyType() != (group.publicKey().isRsa() ? Ckk.CKK_RSA : Ckk.CKK_EC_EDWARDS)
                || !current.attributes().flag(Cka.CKA_MODIFIABLE)) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("only a modifiable "
                    + group.publicKey().type() + " key with the group file's tags can get this shared version");
        }
    }

    /** A key that has yet to be generated must not get the number of one that is gone. */
    void requireUnusedNumber(Session session, Group group) {
        if (key(session, group).isEmpty()
                && group.kind() != Group.Kind.AFTER
                && group.frontKey()
                        .filter(key -> key.number() < named.nextNumber(session, group.label()))
                        .isPresent()) {
            throw Fault.OPERATION_ACTIVE.because(
                    "another key has had the version number that the group file gives: write a new file");
        }
    }

    private void requireSplittable(Session session, HsmObject key) {
        if (SharedKey.is(key.attributes())) {
            throw Fault.ACTION_PROHIBITED.because("the key is already shared: use --after to deal new shares");
        }
        if (key.objectClass() != Cko.CKO_PRIVATE_KEY || key.keyType() != Ckk.CKK_RSA) {
            throw Fault.KEY_TYPE_INCONSISTENT.because(
                    "only a private RSA key can be split: give an Ed25519 key a shared version with --rotate");
        }
        if (!key.attributes().flag(Cka.CKA_SIGN) || !key.attributes().flag(Cka.CKA_MODIFIABLE)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "a key can only be split if its CKA_SIGN and CKA_MODIFIABLE are true");
        }
        KeyState state = new KeyLookup(named, session).state(key);
        if (state != KeyState.ACTIVE) {
            throw Fault.ACTION_PROHIBITED.because("the key is " + state + ", and only an active key can be split");
        }
        List<HsmObject> copies = named.copiesOf(session, key);
        if (!copies.isEmpty()) {
            throw Fault.ACTION_PROHIBITED.because(
                    "the key would stay whole in its copy " + KeyWording.quoted(copies.get(0))
                            + ": destroy its copies first, also in the archive and the trash");
        }
    }

    private static void requireSameKey(HsmObject key, Group group) {
        if (!SharedObjects.publicKeyOf(key).isSame(group.publicKey())) {
            throw Fault.ARGUMENTS_BAD.because("the group file has another public key than the front's key");
        }
    }

    private static void requireOwn(Session session, Group group) {
        if (!group.front().equals(session.access().token())) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the group file was written by another token: run this on the front, and check --token. If that front is lost, `ferrohsm cosigner group --after` with this file names this token in its place");
        }
    }

    static HsmObject current(Session session, String label) {
        return NamedKey.read(session.access(), label)
                .current()
                .orElseThrow(() -> Fault.KEY_HANDLE_INVALID.because(
                        "the token has no current key with the label " + KeyWording.quoted(label)))
                .key();
    }

    private static String tags(HsmObject key) {
        return String.join(",", PolicyTags.of(key.attributes()));
    }
}
