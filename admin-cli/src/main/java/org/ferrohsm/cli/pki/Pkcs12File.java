// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1BMPString;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.pkcs.CertBag;
import org.bouncycastle.asn1.pkcs.ContentInfo;
import org.bouncycastle.asn1.pkcs.EncryptedData;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.Pfx;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.SafeBag;
import org.bouncycastle.asn1.pkcs.SecretBag;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.operator.DefaultAlgorithmNameFinder;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.FileEntry.Kind;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * Reads a PKCS#12 file (RFC 7292) bag by bag. Java's {@code KeyStore} cannot be used for this: it keeps one entry for each name,
 * and passes over what it does not know.
 */
final class Pkcs12File {
    /** Marks the certificates that are entries of their own in a Java key store. */
    private static final ASN1ObjectIdentifier JAVA_TRUSTED = new ASN1ObjectIdentifier("2.16.840.1.113894.746875.1.1");

    /** HMAC with SHA-1 and SHA-2 (RFC 8018), and with SHA-3. */
    private static final String HMAC =
            "1\\.2\\.840\\.113549\\.2\\.([7-9]|1[0-3])|2\\.16\\.840\\.1\\.101\\.3\\.4\\.2\\.1[3-6]";

    private final String file;
    private final Pkcs12Protection protection;

    /** The localKeyId of each entry that has one. A key shares it with its certificate. */
    private final IdentityHashMap<FileEntry, ASN1Encodable> keyIds = new IdentityHashMap<>();

    private Pkcs12File(String file, Pkcs12Protection protection) {
        this.file = file;
        this.protection = protection;
    }

    static List<FileEntry> read(byte[] der, String file, Supplier<SecretBytes> passphrase) {
        try (Pkcs12Protection protection = new Pkcs12Protection(file, passphrase)) {
            Pfx pfx = Pfx.getInstance(der);
            byte[] parts = octets(pfx.getAuthSafe().getContent());
            List<FileEntry> entries = new ArrayList<>();
            Pkcs12File reader = new Pkcs12File(file, protection);
            boolean intact = pfx.getMacData() == null || protection.verifies(pfx.getMacData(), parts);
            for (ASN1Encodable part : ASN1Sequence.getInstance(parts)) {
                entries.addAll(FileEntry.attempt(Kind.OTHER, "", () -> reader.part(ContentInfo.getInstance(part))));
            }
            protection.requireRightPassphrase();
            if (!intact) {
                entries.forEach(FileEntry::wipe);
                throw new CliException(
                        ExitCode.INVALID,
                        file
                                + " is damaged, or its MAC has a passphrase of its own: the passphrase decrypts it, but the MAC does not match");
            }
            return reader.withOwnCertificates(entries);
        } catch (CliException | HsmException e) {
            throw e;
        } catch (RuntimeException e) {
            // Bouncy Castle reports malformed ASN.1 with many kinds of exception.
            throw damaged(file);
        }
    }

    private List<FileEntry> part(ContentInfo part) {
        if (part.getContentType().equals(PKCSObjectIdentifiers.data)) {
            return bags(ASN1Sequence.getInstance(octets(part.getContent())));
        }
        if (!part.getContentType().equals(PKCSObjectIdentifiers.encryptedData)) {
            throw new CliException(
                    ExitCode.INVALID, "a part of " + file + " is not protected by a passphrase, but by a public key");
        }
        EncryptedData encrypted = EncryptedData.getInstance(part.getContent());
        return bags(decrypt(encrypted.getEncryptionAlgorithm(), octets(encrypted.getContent()), "a part"));
    }

    private List<FileEntry> bags(ASN1Sequence bags) {
        List<FileEntry> entries = new ArrayList<>();
        for (ASN1Encodable each : bags) {
            SafeBag bag = SafeBag.getInstance(each);
            for (FileEntry entry : bag(bag)) {
                attribute(bag, PKCSObjectIdentifiers.pkcs_9_at_localKeyId).ifPresent(id -> keyIds.put(entry, id));
                entries.add(entry);
            }
        }
        return entries;
    }

    /** Some programs give several keys one id. That says nothing about whose a certificate is. */
    private List<FileEntry> withOwnCertificates(List<FileEntry> entries) {
        Map<ASN1Encodable, List<FileEntry>> byId = keyIds.keySet().stream().collect(Collectors.groupingBy(keyIds::get));
        return entries.stream()
                .map(entry -> {
                    if (entry.kind() != Kind.PRIVATE_KEY) {
                        return entry;
                    }
                    List<FileEntry> others = byId.getOrDefault(keyIds.get(entry), List.of()).stream()
                            .filter(other -> !other.equals(entry))
                            .toList();
                    return others.stream().allMatch(other -> other.kind() == Kind.CERTIFICATE)
                            ? entry.with(others.stream()
                                    .map(other -> other.content().clone())
                                    .toList())
                            : entry;
                })
                .toList();
    }

    private List<FileEntry> bag(SafeBag bag) {
        ASN1ObjectIdentifier type = bag.getBagId();
        ASN1Encodable value = bag.getBagValue();
        String name = name(bag);
        if (type.equals(PKCSObjectIdentifiers.keyBag)) {
            return List.of(privateKey(name, value));
        }
        if (type.equals(PKCSObjectIdentifiers.pkcs8ShroudedKeyBag)) {
            return FileEntry.attempt(Kind.PRIVATE_KEY, name, () -> List.of(privateKey(name, decryptKey(value))));
        }
        if (type.equals(PKCSObjectIdentifiers.secretBag)) {
            return FileEntry.attempt(Kind.SECRET, name, () -> List.of(secret(name, SecretBag.getInstance(value))));
        }
        if (type.equals(PKCSObjectIdentifiers.certBag)) {
            return List.of(
                    certificate(attribute(bag, JAVA_TRUSTED).isPresent() ? name : "", CertBag.getInstance(value)));
        }
        if (type.equals(PKCSObjectIdentifiers.safeContentsBag)) {
            return bags(ASN1Sequence.getInstance(value));
        }
        return List.of(
                type.equals(PKCSObjectIdentifiers.crlBag)
                        ? FileEntry.other("X509 CRL")
                        : FileEntry.unreadable(Kind.OTHER, "", file + " has an entry of the unknown type " + type));
    }

    private FileEntry privateKey(String name, ASN1Encodable key) {
        try {
            return FileEntry.of(Kind.PRIVATE_KEY, name, key.toASN1Primitive().getEncoded());
        } catch (IOException e) {
            throw damaged(file);
        }
    }

    /** Java stores a secret key as if it were an encrypted private key. */
    private FileEntry secret(String name, SecretBag bag) {
        if (!bag.getSecretTypeId().equals(PKCSObjectIdentifiers.pkcs8ShroudedKeyBag)) {
            return FileEntry.unreadable(Kind.SECRET, name, "the secret is not in the format of Java's key stores");
        }
        PrivateKeyInfo key = PrivateKeyInfo.getInstance(decryptKey(octets(bag.getSecretValue())));
        ASN1ObjectIdentifier algorithm = key.getPrivateKeyAlgorithm().getAlgorithm();
        if (algorithm.equals(NISTObjectIdentifiers.aes) || algorithm.on(NISTObjectIdentifiers.aes)) {
            return FileEntry.of(Kind.AES_KEY, name, key.getPrivateKey().getOctets());
        }
        return algorithm.getId().matches(HMAC)
                ? FileEntry.of(Kind.HMAC_KEY, name, key.getPrivateKey().getOctets())
                : KeyStoreFile.unsupportedSecret(name, new DefaultAlgorithmNameFinder().getAlgorithmName(algorithm));
    }

    private FileEntry certificate(String name, CertBag bag) {
        return bag.getCertId().equals(PKCSObjectIdentifiers.x509Certificate)
                ? FileEntry.of(Kind.CERTIFICATE, name, octets(bag.getCertValue()))
                : FileEntry.unreadable(Kind.CERTIFICATE, name, file + " has a certificate that is not X.509");
    }

    private ASN1Sequence decryptKey(Object encoded) {
        EncryptedPrivateKeyInfo key = EncryptedPrivateKeyInfo.getInstance(encoded);
        return decrypt(key.getEncryptionAlgorithm(), key.getEncryptedData(), "a key");
    }

    private ASN1Sequence decrypt(AlgorithmIdentifier algorithm, byte[] encrypted, String what) {
        return protection.decrypt(algorithm, encrypted).orElseThrow(() -> KeyStoreFile.otherPassphrase(what, file));
    }

    /** In lower case, as Java's key stores have it. */
    private static String name(SafeBag bag) {
        return attribute(bag, PKCSObjectIdentifiers.pkcs_9_at_friendlyName)
                .map(name -> ASN1BMPString.getInstance(name).getString().toLowerCase(Locale.ROOT))
                .orElse("");
    }

    private static Optional<ASN1Encodable> attribute(SafeBag bag, ASN1ObjectIdentifier type) {
        if (bag.getBagAttributes() != null) {
            for (ASN1Encodable each : bag.getBagAttributes()) {
                Attribute attribute = Attribute.getInstance(each);
                if (attribute.getAttrType().equals(type)
                        && attribute.getAttrValues().size() > 0) {
                    return Optional.of(attribute.getAttrValues().getObjectAt(0));
                }
            }
        }
        return Optional.empty();
    }

    private static byte[] octets(ASN1Encodable value) {
        return ASN1OctetString.getInstance(value).getOctets();
    }

    private static CliException damaged(String file) {
        return new CliException(ExitCode.INVALID, file + " is damaged, or is not a PKCS#12 file");
    }
}
