// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Finds the parts of private keys, that is, their public keys and certificates. A part has its key's CKA_ID and public
 * key. Copies of the key can have both too, and the label then decides which key a part belongs to.
 */
public final class PartLookup {
    private final Rows rows;

    public PartLookup(TokenAccess access) {
        this(new Rows(access));
    }

    PartLookup(Rows rows) {
        this.rows = rows;
    }

    /** Returns the public key that programs find for a private key. */
    public Optional<HsmObject> publicKey(HsmObject key) {
        return shown(key, Cko.CKO_PUBLIC_KEY);
    }

    /** Returns the key's current certificate, which is the one that was stored last. */
    public Optional<HsmObject> certificate(HsmObject key) {
        return shown(key, Cko.CKO_CERTIFICATE);
    }

    private Optional<HsmObject> shown(HsmObject key, long objectClass) {
        List<HsmObject> parts = fitting(key, objectClass).stream()
                .filter(part -> Version.isHidden(key) || !Version.isHidden(part))
                .toList();
        // Look for the owners only if there is a choice, because that slows a listing down.
        List<HsmObject> own = parts.size() > 1
                ? parts.stream().filter(part -> isOwn(part, key)).toList()
                : parts;
        return (own.isEmpty() ? parts : own).stream().reduce((older, newer) -> newer);
    }

    /** Returns the parts that belong to this key and to no other, oldest first. */
    List<HsmObject> own(HsmObject key) {
        return fitting(key).stream().filter(part -> isOwn(part, key)).toList();
    }

    /** Returns the number of certificates that belong to this key alone and are not hidden. */
    long certificates(HsmObject key) {
        return fitting(key, Cko.CKO_CERTIFICATE).stream()
                .filter(part -> !Version.isHidden(part) && isOwn(part, key))
                .count();
    }

    private boolean isOwn(HsmObject part, HsmObject key) {
        return owners(part).stream().allMatch(owner -> owner.id().equals(key.id()));
    }

    /** Returns the parts that have this key's CKA_ID and public key, including those that belong to its copies. */
    List<HsmObject> fitting(HsmObject key) {
        return fitting(key, NamedKey::isPart);
    }

    private List<HsmObject> fitting(HsmObject key, long objectClass) {
        return fitting(key, part -> part.objectClass() == objectClass);
    }

    private List<HsmObject> fitting(HsmObject key, Predicate<HsmObject> wanted) {
        return key.objectClass() == Cko.CKO_PRIVATE_KEY
                ? sameId(key).stream()
                        .filter(part -> wanted.test(part) && fits(part, key))
                        .toList()
                : List.of();
    }

    /** Returns the private keys that a public key or a certificate belongs to. */
    public List<HsmObject> owners(HsmObject part) {
        List<HsmObject> keys = sameId(part).stream()
                .filter(key -> key.objectClass() == Cko.CKO_PRIVATE_KEY && fits(part, key))
                .toList();
        List<HsmObject> named =
                keys.stream().filter(key -> hasSameLabel(part, key)).toList();
        return named.isEmpty() ? keys : named;
    }

    /** Returns the name's public keys and certificates that belong to no private key. */
    public List<HsmObject> loose(NamedKey key) {
        return key.objects().stream()
                .filter(part -> NamedKey.isPart(part) && owners(part).isEmpty())
                .toList();
    }

    /**
     * Returns the parts that have a key's plain label but belong to no private key, and match none of its versions.
     * Programs find them under the name although they are for another key.
     */
    List<HsmObject> strays(NamedKey key) {
        Set<PublicKeyBits> own = key.versions().stream()
                .map(version -> PublicKeyBits.of(version.key()))
                .collect(Collectors.toSet());
        return key.claimants().isEmpty()
                ? List.of()
                : loose(key).stream()
                        .filter(part ->
                                !Version.isHidden(part) && Version.labelOf(part).equals(key.name()))
                        .filter(part -> !own.contains(PublicKeyBits.of(part)))
                        .toList();
    }

    private List<HsmObject> sameId(HsmObject object) {
        byte[] id = object.attributes().bytes(Cka.CKA_ID);
        return rows.find(object.pairing()).stream()
                .filter(other -> Arrays.equals(other.attributes().bytes(Cka.CKA_ID), id))
                .toList();
    }

    private static boolean fits(HsmObject part, HsmObject key) {
        PublicKeyBits theirs = PublicKeyBits.of(part);
        PublicKeyBits ours = PublicKeyBits.of(key);
        return (theirs.isKnown() && ours.isKnown()) ? theirs.equals(ours) : hasSameLabel(part, key);
    }

    private static boolean hasSameLabel(HsmObject part, HsmObject key) {
        return Version.labelOf(part).equals(Version.labelOf(key));
    }
}
