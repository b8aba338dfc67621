// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.x509.Certificate;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pki.FileEntry.Kind;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.cli.source.SourceObject.Result;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.CertificateTemplate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.openpgp.Packets;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.service.KeyImport;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.family.Families;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * Collects the keys and certificates of several files, each once. A CKA_ID is computed from the public key, so a certificate
 * finds its key in another file, and a second import recognises both.
 */
public final class FileObjects {
    private static final int ID_LENGTH = 20;

    private record Found(String file, String label, X509Certificate certificate) {}

    /** A certificate that cannot be stored. That does not hold up its key. */
    private record LeftOut(SourceObject row, AttributeValue key, String why) {}

    private final MechanismTable mechanisms = Families.table(new Engines());
    private final Set<KeyUsage> uses;
    private final Template protection;
    private final List<SourceObject> objects = new ArrayList<>();
    private final List<LeftOut> leftOut = new ArrayList<>();
    private final Set<Template> secrets = new HashSet<>();
    private final Map<AttributeValue, String> keyLabels = new HashMap<>();
    private final Map<AttributeValue, String> publicKeyFiles = new LinkedHashMap<>();
    private final Map<X509Certificate, Found> certificates = new LinkedHashMap<>();

    /** Files record neither the {@code uses} of private keys, nor the {@code protection} of those and of secret keys. */
    public FileObjects(Set<KeyUsage> uses, Template protection) {
        this.uses = uses;
        this.protection = protection;
    }

    public void addPem(byte[] content, String file, String label, Supplier<SecretBytes> passphrase) {
        addAll(file, label, "this is not a PEM file", () -> {
            if (Packets.isOpenPgp(content)) {
                throw Fault.DATA_INVALID.because(
                        "this is an OpenPGP file; use `ferrohsm key import` for a secret key, and `ferrohsm cert import` for a certificate");
            }
            if (PemBlock.isDer(content) || KeyStoreFile.isJks(content)) {
                throw Fault.DATA_INVALID.because(
                        "this is not a PEM file; use `ferrohsm import pkcs12` for a key store, and `ferrohsm key import` or `ferrohsm cert import` for DER");
            }
            return PemFile.read(content, file, passphrase);
        });
    }

    /** Adds a PKCS#12, JKS or JCEKS file. */
    public void addKeyStore(byte[] content, String file, String label, Supplier<SecretBytes> passphrase) {
        addAll(file, label, "the key store is empty", () -> KeyStoreFile.read(content, file, passphrase));
    }

    private void addAll(String file, String label, String ifEmpty, Supplier<List<FileEntry>> reader) {
        List<FileEntry> entries = FileEntry.attempt(Kind.OTHER, "", reader);
        if (entries.isEmpty()) {
            objects.add(SourceObject.of(file, Map.of()).refused(ifEmpty));
        }
        for (FileEntry entry : entries) {
            // Some programs number the entries that have no name, or name them after their ids.
            String name = entry.name().matches("[0-9]?|[0-9a-f]{40}") ? label : entry.name();
            try {
                entry.require();
                add(file, name, entry);
            } catch (HsmException | CliException e) {
                objects.add(named(file, entry.kind(), name).refused(String.valueOf(e.getMessage())));
            } finally {
                entry.wipe();
            }
        }
    }

    private void add(String file, String label, FileEntry entry) {
        switch (entry.kind()) {
            case PRIVATE_KEY -> addPair(file, label, entry);
            case AES_KEY, HMAC_KEY, SECRET -> addSecret(file, label, entry);
            case PUBLIC_KEY -> publicKeyFiles.put(id(entry.content()), file);
            case CERTIFICATE -> addCertificate(file, entry.name().isEmpty() ? "" : label, entry.content());
            case OTHER -> objects.add(SourceObject.of(file, Map.of()).skipped("the " + entry.name() + " in " + file));
        }
    }

    private void addPair(String file, String label, FileEntry entry) {
        try (SecretBytes pkcs8 = EcEncodings.privateKey(entry.content(), file)) {
            Set<KeyUsage> fitting = fitting(KeyFile.familyOf(pkcs8));
            KeyImport.Halves halves = KeyFile.halves(mechanisms, pkcs8, entry.certificates(), fitting, protection);
            AttributeValue id = id(halves.publicKeyInfo());
            String first = keyLabels.putIfAbsent(id, label);
            if (first != null) {
                objects.add(repeated(file, entry.kind(), label, first));
                return;
            }
            for (Template half : List.of(halves.privateKey(), halves.publicKey())) {
                SourceObject row = ready(
                        file,
                        half.toBuilder()
                                .put(Cka.CKA_ID, id)
                                .put(Cka.CKA_LABEL, label)
                                .build());
                objects.add(
                        fitting.equals(uses)
                                ? row
                                : row.noting("it has only the uses that its type can have: "
                                        + fitting.stream()
                                                .map(KeyUsage::toString)
                                                .collect(Collectors.joining(", "))));
            }
        }
    }

    /** One file can have keys of several types. A key that can have none of the uses is refused. */
    private Set<KeyUsage> fitting(KeyType type) {
        List<KeyUsage> possible = type.uses().stream().filter(uses::contains).toList();
        return possible.isEmpty() ? uses : EnumSet.copyOf(possible);
    }

    private void addSecret(String file, String label, FileEntry entry) {
        boolean aes = entry.kind() == Kind.AES_KEY;
        Template key = protection.toBuilder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, aes ? Ckk.CKK_AES : Ckk.CKK_GENERIC_SECRET)
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_ID, label)
                .put(Cka.CKA_VALUE, entry.content())
                .put(Cka.CKA_ENCRYPT, aes)
                .put(Cka.CKA_DECRYPT, aes)
                .put(Cka.CKA_SIGN, !aes)
                .put(Cka.CKA_VERIFY, !aes)
                .build();
        objects.add(secrets.add(key) ? ready(file, key) : repeated(file, entry.kind(), label, label));
    }

    /** Chains share their issuers, so a certificate that comes again gets a row only if that loses a name. */
    private void addCertificate(String file, String label, byte[] encoded) {
        Optional<String> unusual = X509Text.unusual(encoded);
        if (unusual.isPresent()) {
            byte[] key = Der.encode(Certificate.getInstance(encoded).getSubjectPublicKeyInfo());
            leftOut.add(
                    new LeftOut(named(file, Kind.CERTIFICATE, label), id(EcEncodings.publicKey(key)), unusual.get()));
            return;
        }
        X509Certificate certificate = X509Text.read(encoded);
        Found first = certificates.get(certificate);
        if (first == null || first.label.isEmpty()) {
            certificates.put(certificate, new Found(file, label, certificate));
        } else if (!label.isEmpty() && !label.equals(first.label)) {
            objects.add(repeated(file, Kind.CERTIFICATE, label, first.label));
        }
    }

    /** Everything that was added. */
    public List<SourceObject> objects() {
        List<SourceObject> all = new ArrayList<>(objects);
        Map<AttributeValue, X509Certificate> newest = new HashMap<>();
        for (X509Certificate certificate : certificates.keySet()) {
            newest.merge(id(certificate), certificate, BinaryOperator.maxBy(CertificateChains.BY_AGE));
        }
        for (Found found : certificates.values()) {
            AttributeValue id = id(found.certificate);
            boolean replaced = keyLabels.containsKey(id) && !found.certificate.equals(newest.get(id));
            all.add(replaced ? certificate(found).skipped("its key has a newer certificate") : certificate(found));
        }
        leftOut.forEach(each ->
                all.add(keyLabels.containsKey(each.key) ? each.row.skipped(each.why) : each.row.refused(each.why)));
        publicKeyFiles.forEach((id, file) -> {
            if (!keyLabels.containsKey(id)) {
                all.add(SourceObject.of(file, Map.of())
                        .refused("a public key without its private key is imported with `ferrohsm key import`"));
            }
        });
        return all;
    }

    private SourceObject certificate(Found found) {
        AttributeValue id = id(found.certificate);
        try {
            return ready(
                            found.file,
                            CertificateTemplate.of(
                                    found.certificate, id.asBytes(), keyLabels.getOrDefault(id, found.label)))
                    .noting(found.certificate.getSubjectX500Principal().getName());
        } catch (CertificateEncodingException e) {
            return SourceObject.of(found.file, Map.of()).refused("the certificate cannot be encoded");
        }
    }

    private static SourceObject repeated(String file, Kind kind, String label, String first) {
        return named(file, kind, label).skipped("the same as " + PlainText.quoted(first) + ", again in " + file);
    }

    /** The row of an entry that is not imported. */
    private static SourceObject named(String file, Kind kind, String label) {
        if (kind == Kind.OTHER) {
            return SourceObject.of(file, Map.of());
        }
        long objectClass = switch (kind) {
            case PRIVATE_KEY -> Cko.CKO_PRIVATE_KEY;
            case PUBLIC_KEY -> Cko.CKO_PUBLIC_KEY;
            case CERTIFICATE -> Cko.CKO_CERTIFICATE;
            default -> Cko.CKO_SECRET_KEY;
        };
        return SourceObject.of(
                file, Map.of(Cka.CKA_CLASS, AttributeValue.of(objectClass), Cka.CKA_LABEL, AttributeValue.of(label)));
    }

    private static SourceObject ready(String file, Template template) {
        return new SourceObject(file, template, Result.READY, List.of());
    }

    private static AttributeValue id(X509Certificate certificate) {
        return id(certificate.getPublicKey().getEncoded());
    }

    private static AttributeValue id(byte[] publicKeyInfo) {
        return AttributeValue.of(Arrays.copyOf(HostJce.sha256().digest(publicKeyInfo), ID_LENGTH));
    }
}
