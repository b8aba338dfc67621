// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.ObjectPosition;

/**
 * A snapshot of all stored objects that have one name: the versions of a key, with their public keys and certificates.
 */
public final class NamedKey {
    private static final int ETAG_BYTES = 12;

    private final String name;
    private final List<HsmObject> objects;
    private final List<Version> versions;
    private final Map<Long, List<Version>> byNumber;
    private final long highest;
    private final Optional<HsmException> damage;
    private final Map<Template, List<ObjectPosition>> answers;

    private NamedKey(
            String name,
            List<HsmObject> objects,
            Optional<HsmException> damage,
            Map<Template, List<ObjectPosition>> answers) {
        this.name = name;
        this.objects = objects;
        this.damage = damage;
        this.answers = answers;
        this.versions = objects.stream()
                .filter(HsmObject::holdsSecret)
                .map(Version::of)
                .sorted(Comparator.comparingLong(Version::number))
                .toList();
        this.byNumber = versions.stream().collect(Collectors.groupingBy(Version::number));
        this.highest = versions.stream().mapToLong(this::highestShownBy).max().orElse(0);
    }

    /**
     * Reads the objects that have this name. The empty name has none, because keys without a label are unrelated to
     * each other.
     */
    public static NamedKey read(TokenAccess access, String name) {
        return read(new Rows(access), name);
    }

    /** Returns the search templates that find the objects of a name. */
    static Template[] questions(String name) {
        return new Template[] {Rows.having(Cka.CKA_LABEL, name), Rows.having(VersionId.FAMILY, name)};
    }

    static NamedKey read(Rows rows, String name) {
        if (name.isEmpty()) {
            return new NamedKey(name, List.of(), Optional.empty(), Map.of());
        }
        List<HsmObject> objects = rows.find(questions(name)).stream()
                .filter(object -> isPart(object) || object.holdsSecret())
                .filter(object -> nameOf(object).equals(name))
                .toList();
        return new NamedKey(name, objects, rows.damage(name), rows.answers());
    }

    /**
     * Returns the key that has this name. If that has no versions and the label has the form {@code NAME@N}, returns
     * the key {@code NAME} if one of its objects has that label or number.
     */
    public static NamedKey find(TokenAccess access, String label) {
        NamedKey key = read(access, label);
        int at = label.lastIndexOf('@');
        if (at <= 0 || !key.versions.isEmpty()) {
            return key;
        }
        NamedKey family = read(access, label.substring(0, at));
        boolean hasIt = !family.labelled(label).isEmpty()
                || family.objects.stream()
                        .anyMatch(part -> Version.labelOf(part).equals(label));
        return hasIt ? family : key;
    }

    /** Returns the named key that an object belongs to. An object without a name forms a key of its own. */
    public static NamedKey of(TokenAccess access, HsmObject object) {
        return of(new Rows(access), object);
    }

    static NamedKey of(Rows rows, HsmObject object) {
        NamedKey key = read(rows, nameOf(object));
        return key.object(object.id()).isPresent()
                ? key
                : new NamedKey(key.name, List.of(object), Optional.empty(), key.answers);
    }

    /** Returns a named key that consists of this object alone, without the others that have its name. */
    static NamedKey alone(HsmObject object) {
        return new NamedKey(nameOf(object), List.of(object), Optional.empty(), Map.of());
    }

    public static String nameOf(HsmObject object) {
        return VersionId.family(object.attributes());
    }

    /** Returns whether an object is a public key or a certificate. */
    public static boolean isPart(HsmObject object) {
        return object.objectClass() == Cko.CKO_PUBLIC_KEY || object.objectClass() == Cko.CKO_CERTIFICATE;
    }

    public String name() {
        return name;
    }

    /**
     * Returns all versions, hidden ones too, in ascending order of number. Those with the same number are oldest first.
     */
    public List<Version> versions() {
        return versions;
    }

    /** Returns the versions that are neither in the key archive nor in the trash. */
    public List<Version> visible() {
        return versions.stream().filter(version -> !version.isHidden()).toList();
    }

    /** Returns the versions that are neither hidden nor replaced. There is more than one only if labels clash. */
    public List<Version> claimants() {
        return versions.stream().filter(Version::claimsName).toList();
    }

    /**
     * Returns the current version, which protects new data. It is empty if there is none, or if the name is ambiguous
     * or a key with it is damaged.
     */
    public Optional<Version> current() {
        List<Version> claimants = claimants();
        return claimants.isEmpty() || isAmbiguous() || damage.isPresent()
                ? Optional.empty()
                : Optional.of(claimants.get(claimants.size() - 1));
    }

    /**
     * Returns whether unrelated keys have the plain label. Keys under one label count as versions of each other only if
     * their numbers differ.
     */
    public boolean isAmbiguous() {
        List<Version> claimants = claimants();
        return claimants.size() > 1
                && claimants.stream()
                        .anyMatch(version -> numbered(version.number()).stream()
                                        .filter(each -> !each.isHidden())
                                        .count()
                                > 1);
    }

    /**
     * Returns the error that keeps a key with the plain label from being opened, if there is one. No other version then
     * becomes current.
     */
    public Optional<HsmException> damage() {
        return damage;
    }

    List<Version> numbered(long number) {
        return byNumber.getOrDefault(number, List.of());
    }

    /**
     * Returns the versions that have this label. If none has it and it has the form {@code NAME@N}, returns those with
     * the number {@code N}.
     */
    List<Version> labelled(String label) {
        List<Version> exact = versions.stream()
                .filter(version -> version.label().equals(label))
                .toList();
        return exact.isEmpty()
                ? versions.stream()
                        .filter(version -> label.equals(name + "@" + version.number()))
                        .toList()
                : exact;
    }

    /** Returns the highest number that a version of this key has had, or 0 if no version is left. */
    public long highest() {
        return highest;
    }

    /**
     * Returns the highest number that this version shows to have been used. Earlier releases did not record the numbers
     * of destroyed versions, but a replaced version shows that there was a next one.
     */
    private long highestShownBy(Version version) {
        boolean hadSuccessor =
                version.isReplaced() && numbered(version.number()).size() == 1;
        return Math.max(version.highestKnown(), version.number() + (hadSuccessor ? 1 : 0));
    }

    /** Returns the keys and certificates that have the name, oldest first. */
    public List<HsmObject> objects() {
        return objects;
    }

    Optional<HsmObject> object(UUID id) {
        return objects.stream().filter(object -> object.id().equals(id)).findFirst();
    }

    /** Returns an entity tag, which changes whenever a version is added, changed or removed. */
    public String etag() {
        Binding all = Binding.of("ferrohsm etag");
        versions.forEach(version -> all.with(version.id()).with(version.key().version()));
        return HexFormat.of().formatHex(HostJce.sha256().digest(all.bytes()), 0, ETAG_BYTES);
    }

    Map<Template, List<ObjectPosition>> answers() {
        return answers;
    }
}
