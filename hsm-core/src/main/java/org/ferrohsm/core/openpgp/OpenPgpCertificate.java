// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import static org.ferrohsm.core.openpgp.CertificateReader.invalid;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.bcpg.ContainedPacket;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * One primary key with its user IDs and subkeys. Each of them is signed by that key: whoever imports it trusts all of it, and some
 * versions of rpm take a subkey without checking its signature. Where verifiers judge differently, this follows the strictest.
 */
public final class OpenPgpCertificate {
    /** Each has to be verified. A key that is renewed every year gets a few for each. */
    static final int MAX_SELF_SIGNATURES = 500;

    private final OpenPgpKey key;

    /** The primary key, then the user IDs and photos, then the subkeys. */
    private final List<Component> components;

    /** The primary key comes first. Equal components become one. */
    OpenPgpCertificate(List<Component> all) {
        Map<String, Component> distinct = new LinkedHashMap<>();
        all.forEach(each -> distinct.put(
                each.identity(),
                distinct.getOrDefault(each.identity(), Component.of(each.packet()))
                        .merged(each)));
        Component primary = distinct.values().iterator().next();
        key = primary.key();
        components = Stream.concat(
                        Stream.of(primary),
                        distinct.values().stream().skip(1).sorted(Comparator.comparing(Component::isKey)))
                .toList();
        if (selfSignatures() > MAX_SELF_SIGNATURES) {
            throw invalid("has more than " + MAX_SELF_SIGNATURES + " self-signatures");
        }
    }

    /**
     * Reads and verifies one, with or without armor. It may be expired or revoked.
     *
     * @throws HsmException DATA_INVALID
     */
    public static OpenPgpCertificate read(byte[] file) {
        return of(Packets.parse(file, "PUBLIC KEY", "the OpenPGP certificate"));
    }

    /** The same from its packets. */
    public static OpenPgpCertificate of(List<ContainedPacket> packets) {
        try {
            OpenPgpCertificate certificate = new OpenPgpCertificate(CertificateReader.components(packets));
            certificate.components.forEach(each -> CertificateReader.verify(certificate.key, each));
            if (certificate.users().allMatch(each -> each.binding().isEmpty())) {
                throw invalid("has no user ID, which gpg needs");
            }
            return certificate;
        } catch (HsmException e) {
            throw e;
        } catch (RuntimeException e) {
            throw Fault.DATA_INVALID.because("the OpenPGP certificate is damaged", e);
        }
    }

    /** One that was verified before it was stored. */
    public static OpenPgpCertificate stored(byte[] encoded) {
        return new OpenPgpCertificate(
                CertificateReader.components(Packets.parse(encoded, "PUBLIC KEY", "the stored OpenPGP certificate")));
    }

    /** The primary key. */
    public OpenPgpKey key() {
        return key;
    }

    /** The primary key, then all subkeys. */
    public List<OpenPgpKey> keys() {
        return components.stream().filter(Component::isKey).map(Component::key).toList();
    }

    public List<OpenPgpKey> subkeys() {
        return keys().stream().skip(1).toList();
    }

    /** The keys that are meant to sign files, and have not been revoked themselves. They may have expired. */
    public List<OpenPgpKey> signingKeys() {
        return keys().stream()
                .filter(each -> isForSigning(each) && !isRevoked(each))
                .toList();
    }

    public Optional<OpenPgpKey> keyFor(byte[] publicKeyInfo) {
        return keys().stream().filter(each -> each.is(publicKeyInfo)).findFirst();
    }

    /** Those that are not revoked. */
    public List<String> userIds() {
        return users().filter(each -> !each.isRevoked()).map(Component::userId).toList();
    }

    public List<String> revokedUserIds() {
        return users().filter(Component::isRevoked).map(Component::userId).toList();
    }

    /** When the primary key expires. gpg takes the date from any user ID or photo that has one, even if a newer has none. */
    public Optional<Instant> expires() {
        return components
                .get(0)
                .binding()
                .flatMap(direct -> direct.expiryOf(key))
                .or(() -> components.stream()
                        .filter(each -> !each.isKey() && !each.isRevoked())
                        .flatMap(each -> each.binding().stream())
                        .filter(each -> each.expiryOf(key).isPresent())
                        .max(Comparator.comparing(SelfSignature::time))
                        .flatMap(newest -> newest.expiryOf(key)));
    }

    /** When one of its keys expires, which is no later than the primary key. */
    public Optional<Instant> expires(OpenPgpKey member) {
        return Stream.concat(
                        expires().stream(),
                        component(member).binding().flatMap(binding -> binding.expiryOf(member)).stream())
                .min(Comparator.naturalOrder());
    }

    /** Whether a subkey would be valid after that time, and after the present expiry, if only its primary key were. */
    public boolean endsWithPrimaryKey(OpenPgpKey subkey, Instant time) {
        return expires()
                .filter(limit -> component(subkey)
                        .binding()
                        .flatMap(binding -> binding.expiryOf(subkey))
                        .map(end -> end.isAfter(time) && end.isAfter(limit))
                        .orElse(true))
                .isPresent();
    }

    public boolean isRevoked(OpenPgpKey member) {
        return component(member).isRevoked();
    }

    /** Whether the certificate lets one of its keys sign files. */
    public boolean isForSigning(OpenPgpKey member) {
        if (!member.equals(key)) {
            return component(member)
                    .binding()
                    .filter(binding ->
                            binding.allowsSigning() && binding.backSignature().isPresent())
                    .isPresent();
        }
        return userBindings()
                        .max(Comparator.comparing(SelfSignature::time))
                        .filter(SelfSignature::allowsSigning)
                        .isPresent()
                && components.get(0).binding().stream().allMatch(SelfSignature::allowsSigning);
    }

    /** Whether verifiers take a signature that one of its keys makes at that time. */
    public boolean canSign(OpenPgpKey member, Instant time) {
        return isForSigning(member)
                && !isRevoked(key)
                && !isRevoked(member)
                && expires(member).map(time::isBefore).orElse(true);
    }

    /** Whether a self-signature that counts today has SHA-1, or a hash that is weaker still. */
    public boolean isWeak() {
        return components.stream()
                .filter(each -> !each.isRevoked())
                .flatMap(each -> each.binding().stream())
                .anyMatch(SelfSignature::isWeak);
    }

    /** With all that another copy of it has. */
    public OpenPgpCertificate merged(OpenPgpCertificate other) {
        return with(other.components);
    }

    /** Without the certifications by other keys. */
    public OpenPgpCertificate selfSigned() {
        return new OpenPgpCertificate(components.stream()
                .map(each -> new Component(each.packet(), each.own(), List.of()))
                .toList());
    }

    /** How many certifications by other keys it has. */
    public int certifications() {
        return components.stream().mapToInt(each -> each.foreign().size()).sum();
    }

    public byte[] encoded() {
        return Packets.encode(components.stream().flatMap(Component::packets).toList());
    }

    public String armored() {
        return Packets.armored(encoded());
    }

    OpenPgpCertificate with(List<Component> more) {
        return new OpenPgpCertificate(
                Stream.concat(components.stream(), more.stream()).toList());
    }

    int selfSignatures() {
        return components.stream().mapToInt(each -> each.own().size()).sum();
    }

    List<Component> components() {
        return components;
    }

    Stream<Component> users() {
        return components.stream().filter(Component::isUserId);
    }

    Stream<Component> photos() {
        return components.stream().filter(each -> !each.isKey() && !each.isUserId());
    }

    Stream<SelfSignature> userBindings() {
        return users().filter(each -> !each.isRevoked()).flatMap(each -> each.binding().stream());
    }

    Component component(OpenPgpKey member) {
        String wanted = Component.of(member.packet()).identity();
        return components.stream()
                .filter(each -> each.identity().equals(wanted))
                .findFirst()
                .orElseThrow();
    }
}
