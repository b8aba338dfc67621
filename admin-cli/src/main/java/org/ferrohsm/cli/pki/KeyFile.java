// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.x509.Certificate;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.FileEntry.Kind;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.service.KeyImport;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.family.Families;
import org.ferrohsm.crypto.mechanism.family.OwnPublicKey;
import org.ferrohsm.crypto.mechanism.family.PrivateKeyFile;
import org.jspecify.annotations.Nullable;

/**
 * One private key as people have it in a file: PKCS#8, PKCS#1, SEC 1 or OpenSSH in PEM or DER, or in a key store.
 *
 * @param certificates all that the file has, in DER
 * @param own those of them that a key store gives as this key's
 * @param hasOtherKeys whether some of them may belong to other private keys
 * @param others a few words for each other thing in the file
 */
public record KeyFile(
        SecretBytes pkcs8, List<byte[]> certificates, List<byte[]> own, boolean hasOtherKeys, List<String> others)
        implements AutoCloseable {
    private static final ASN1Integer PKCS12_VERSION = new ASN1Integer(3);

    /** As many certificates as the token takes with one key. */
    private static final int MOST_STORED = 16;

    /**
     * Reads a file, and fails unless everything but the keys that were not chosen can be read.
     *
     * @param name the file's, for messages
     * @param passphrase asked only if the file needs one
     * @param entry which key, if the file has several
     */
    public static KeyFile read(byte[] content, String name, Supplier<SecretBytes> passphrase, @Nullable String entry) {
        List<FileEntry> entries = entries(content, name, passphrase);
        try {
            List<byte[]> certificates = new ArrayList<>();
            List<String> others = new ArrayList<>();
            List<FileEntry> keys = new ArrayList<>();
            for (FileEntry each : entries) {
                switch (each.kind()) {
                    case PRIVATE_KEY -> keys.add(each);
                    case AES_KEY, HMAC_KEY, SECRET -> others.add("the secret key " + each.name());
                    case CERTIFICATE -> {
                        each.require();
                        X509Text.unusual(each.content())
                                .ifPresentOrElse(
                                        others::add,
                                        () -> certificates.add(each.content().clone()));
                    }
                    case PUBLIC_KEY, OTHER -> {
                        each.require();
                        others.add(each.kind() == Kind.OTHER ? "the " + each.name() : "the PUBLIC KEY");
                    }
                }
            }
            List<String> names = names(keys);
            int chosen = choose(names, name, entry);
            keys.get(chosen).require();
            IntStream.range(0, keys.size())
                    .filter(index -> index != chosen)
                    .forEach(index -> others.add("the private key " + names.get(index)));
            return new KeyFile(
                    EcEncodings.privateKey(keys.get(chosen).content(), name),
                    certificates,
                    keys.get(chosen).certificates(),
                    keys.size() > 1,
                    others);
        } finally {
            entries.forEach(FileEntry::wipe);
        }
    }

    /** The SubjectPublicKeyInfo in a file that has nothing but a public key. */
    public static Optional<byte[]> publicKeyAlone(byte[] content, String name) {
        if (KeyStoreFile.isJks(content)) {
            return Optional.empty();
        }
        boolean isPublic = PemText.der(content, name).map(Der::isPublicKey).orElseGet(() -> {
            List<PemBlock> blocks = PemBlock.read(content, name);
            return !blocks.isEmpty()
                    && blocks.stream().allMatch(block -> block.type().endsWith("PUBLIC KEY"));
        });
        return isPublic ? Optional.of(PemText.publicKey(content, name)) : Optional.empty();
    }

    private static List<FileEntry> entries(byte[] content, String name, Supplier<SecretBytes> passphrase) {
        if (KeyStoreFile.isJks(content)) {
            return KeyStoreFile.read(content, name, passphrase);
        }
        Optional<byte[]> binary = PemText.der(content, name);
        if (binary.isEmpty()) {
            return PemFile.read(content, name, passphrase);
        }
        return Der.split(binary.get(), name).stream()
                .flatMap(der -> ofDer(der, name, passphrase).stream())
                .toList();
    }

    private static List<FileEntry> ofDer(byte[] der, String name, Supplier<SecretBytes> passphrase) {
        ASN1Sequence outer = ASN1Sequence.getInstance(der);
        if (outer.size() >= 2 && PKCS12_VERSION.equals(outer.getObjectAt(0).toASN1Primitive())) {
            return Pkcs12File.read(der, name, passphrase);
        }
        // Of the structures that begin with a sequence, a certificate has three parts, and an encrypted key two.
        return List.of(
                outer.size() == 3 && outer.getObjectAt(0) instanceof ASN1Sequence
                        ? FileEntry.of(Kind.CERTIFICATE, "", der)
                        : FileEntry.of(Kind.PRIVATE_KEY, "", PrivateKeyForms.ofDer(der, name, passphrase)));
    }

    /** What {@code --entry} calls each key: its name, with a number if several have that, or only a number if it has none. */
    private static List<String> names(List<FileEntry> keys) {
        Map<String, Long> counts = keys.stream().collect(Collectors.groupingBy(FileEntry::name, Collectors.counting()));
        Map<String, Integer> seen = new HashMap<>();
        List<String> names = new ArrayList<>();
        for (FileEntry key : keys) {
            int number = seen.merge(key.name(), 1, Integer::sum);
            if (key.name().isEmpty()) {
                names.add(Integer.toString(number));
            } else {
                names.add(counts.getOrDefault(key.name(), 0L) > 1 ? key.name() + "#" + number : key.name());
            }
        }
        return names;
    }

    private static int choose(List<String> names, String file, @Nullable String wanted) {
        if (names.isEmpty()) {
            throw PrivateKeyForms.noKey(file);
        }
        if (wanted == null && names.size() == 1) {
            return 0;
        }
        return IntStream.range(0, names.size())
                .filter(index -> names.get(index).equalsIgnoreCase(wanted))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.AMBIGUOUS,
                        file + (wanted == null ? " has several private keys" : " has no private key " + wanted)
                                + ": choose one of " + String.join(", ", names)
                                + " with --entry, or import all with `ferrohsm import`"));
    }

    /** The templates that create the key pair. Those given have the attributes that files do not record. */
    public KeyImport.Halves halves(Set<KeyUsage> uses, Template secret) {
        return halves(Families.table(new Engines()), pkcs8, own, uses, secret);
    }

    /**
     * Refuses a use that the key's type cannot have, and a key whose {@code own} certificates are for another. Without
     * {@code uses}, the type decides.
     */
    static KeyImport.Halves halves(
            MechanismTable mechanisms, SecretBytes pkcs8, List<byte[]> own, Set<KeyUsage> uses, Template secret) {
        Template.Builder privateKey = secret.toBuilder();
        Template.Builder publicKey = Template.builder();
        KeyUsage.permitPair(familyOf(pkcs8).usesFor(uses), privateKey, publicKey);
        KeyImport.Halves halves = KeyImport.halves(mechanisms, pkcs8, publicKey.build(), privateKey.build());
        if (areForOthers(own, halves.publicKeyInfo())) {
            throw Fault.DATA_INVALID.because("the private key does not match the certificate that comes with it");
        }
        return halves;
    }

    /** Whether there are certificates, and none is for this key. */
    public static boolean areForOthers(List<byte[]> certificates, byte[] publicKeyInfo) {
        return !certificates.isEmpty() && certificates.stream().allMatch(each -> isForAnother(each, publicKeyInfo));
    }

    private static boolean isForAnother(byte[] certificate, byte[] publicKeyInfo) {
        try {
            return !OwnPublicKey.matches(
                    publicKeyInfo,
                    Der.encode(Certificate.getInstance(certificate).getSubjectPublicKeyInfo()));
        } catch (RuntimeException unreadable) {
            // Such a certificate is refused by itself.
            return false;
        }
    }

    static KeyType familyOf(SecretBytes pkcs8) {
        return KeyType.ofFamily(PrivateKeyFile.keyType(pkcs8));
    }

    /** The certificates to store with the key: its chain and, if the file has no other key, those that are not for this one. */
    public List<byte[]> certificatesFor(byte[] publicKeyInfo) {
        List<byte[]> chain = new CertificateChains(certificates).of(publicKeyInfo);
        Stream<byte[]> foreign = certificates.stream()
                .filter(each -> !hasOtherKeys
                        && !Arrays.equals(X509Text.read(each).getPublicKey().getEncoded(), publicKeyInfo));
        Set<ByteBuffer> seen = new HashSet<>();
        return Stream.concat(chain.stream(), foreign)
                .filter(each -> seen.add(ByteBuffer.wrap(each)))
                .limit(MOST_STORED)
                .toList();
    }

    /** A few words for each thing in the file other than the key and these certificates. */
    public List<String> besides(List<byte[]> stored) {
        Set<ByteBuffer> seen =
                new HashSet<>(stored.stream().map(ByteBuffer::wrap).toList());
        List<String> rest = new ArrayList<>(others);
        for (byte[] certificate : certificates) {
            if (seen.add(ByteBuffer.wrap(certificate))) {
                rest.add("a certificate of "
                        + X509Text.read(certificate).getSubjectX500Principal().getName());
            }
        }
        return rest;
    }

    @Override
    public void close() {
        pkcs8.close();
    }
}
