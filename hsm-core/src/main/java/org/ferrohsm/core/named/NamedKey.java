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

/** A snapshot of all objects that have one name. */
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

    /** Keys without a label have nothing to do with each other, so the empty name has no versions. */
    public static NamedKey read(TokenAccess access, String name) {
        return read(new Rows(access), name);
    }

    /** What finds the objects of a name. */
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

    /** The key that has this name or, failing that, a version with this label. */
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

    /** The key that has the object's name. An object without one stands alone. */
    public static NamedKey of(TokenAccess access, HsmObject object) {
        return of(new Rows(access), object);
    }

    static NamedKey of(Rows rows, HsmObject object) {
        NamedKey key = read(rows, nameOf(object));
        return key.object(object.id()).isPresent()
                ? key
                : new NamedKey(key.name, List.of(object), Optional.empty(), key.answers);
    }

    /** An object without the others that have its name. */
    static NamedKey alone(HsmObject object) {
        return new NamedKey(nameOf(object), List.of(object), Optional.empty(), Map.of());
    }

    public static String nameOf(HsmObject object) {
        return VersionId.family(object.attributes());
    }

    /** Whether this is a public key or a certificate. */
    public static boolean isPart(HsmObject object) {
        return object.objectClass() == Cko.CKO_PUBLIC_KEY || object.objectClass() == Cko.CKO_CERTIFICATE;
    }

    public String name() {
        return name;
    }

    /** By number, and otherwise oldest first. */
    public List<Version> versions() {
        return versions;
    }

    /** The versions that are neither in the archive nor in the trash. */
    public List<Version> visible() {
        return versions.stream().filter(version -> !version.isHidden()).toList();
    }

    /** The visible versions that have not been replaced. There are several only in a clash. */
    public List<Version> claimants() {
        return versions.stream().filter(Version::claimsName).toList();
    }

    /** The version that protects new data. */
    public Optional<Version> current() {
        List<Version> claimants = claimants();
        return claimants.isEmpty() || isAmbiguous() || damage.isPresent()
                ? Optional.empty()
                : Optional.of(claimants.get(claimants.size() - 1));
    }

    /** Whether unrelated keys have the plain label. Versions under one label are related if their numbers tell them apart. */
    public boolean isAmbiguous() {
        List<Version> claimants = claimants();
        return claimants.size() > 1
                && claimants.stream()
                        .anyMatch(version -> numbered(version.number()).stream()
                                        .filter(each -> !each.isHidden())
                                        .count()
                                > 1);
    }

    /** Why a key with the plain label cannot be opened. No other version takes its place. */
    public Optional<HsmException> damage() {
        return damage;
    }

    List<Version> numbered(long number) {
        return byNumber.getOrDefault(number, List.of());
    }

    /** The versions that have this label or, if it is {@code NAME@N}, that number. */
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

    /** The highest number that a version has had, or 0 if none is left. */
    public long highest() {
        return highest;
    }

    /** Earlier releases kept no numbers of destroyed versions, but a replaced version shows that there was a next one. */
    private long highestShownBy(Version version) {
        boolean hadSuccessor =
                version.isReplaced() && numbered(version.number()).size() == 1;
        return Math.max(version.highestKnown(), version.number() + (hadSuccessor ? 1 : 0));
    }

    /** The keys and certificates that have the name, oldest first. */
    public List<HsmObject> objects() {
        return objects;
    }

    Optional<HsmObject> object(UUID id) {
        return objects.stream().filter(object -> object.id().equals(id)).findFirst();
    }

    /** Changes whenever a version comes, changes or goes. */
    public String etag() {
        Binding all = Binding.of("ferrohsm etag");
        versions.forEach(version -> all.with(version.id()).with(version.key().version()));
        return HexFormat.of().formatHex(HostJce.sha256().digest(all.bytes()), 0, ETAG_BYTES);
    }

    Map<Template, List<ObjectPosition>> answers() {
        return answers;
    }
}
