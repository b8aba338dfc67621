// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.security.Key;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.cli.source.SourceObject.Result;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.CertificateTemplate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.service.KeyImport;
import org.ferrohsm.core.text.SmallText;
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

    private final MechanismTable mechanisms = Families.table(new Engines());
    private final Template publicTemplate;
    private final Template privateTemplate;
    private final Template secretTemplate;
    private final List<SourceObject> objects = new ArrayList<>();
    private final Map<AttributeValue, String> keyLabels = new HashMap<>();
    private final Map<AttributeValue, String> publicKeyFiles = new LinkedHashMap<>();
    private final Map<X509Certificate, Found> certificates = new LinkedHashMap<>();

    /** The templates have the attributes that files do not record. */
    public FileObjects(Template publicTemplate, Template privateTemplate, Template secretTemplate) {
        this.publicTemplate = publicTemplate;
        this.privateTemplate = privateTemplate;
        this.secretTemplate = secretTemplate;
    }

    public void addPem(byte[] content, String file, String label, Supplier<SecretBytes> passphrase) {
        attempt(file, () -> {
            List<PemText.Block> blocks =
                    PemText.isDer(content) ? List.of() : PemText.read(SmallText.clean(content, file), file);
            if (blocks.isEmpty()) {
                throw Fault.DATA_INVALID.because(
                        "this is not a PEM file; use `ferrohsm key import` or `ferrohsm cert import` for DER");
            }
            for (PemText.Block block : blocks) {
                attempt(file, () -> addBlock(block, file, label, passphrase));
            }
            PemText.certificates(content, file).forEach(certificate -> addCertificate(file, "", certificate));
        });
    }

    private void addBlock(PemText.Block block, String file, String label, Supplier<SecretBytes> passphrase) {
        if (block.type().endsWith("PRIVATE KEY")) {
            addPair(file, label, KeyFile.ofBlock(block, file, passphrase));
        } else if (block.type().endsWith("PUBLIC KEY")) {
            publicKeyFiles.put(id(block.content()), file);
        } else if (!block.type().matches(".*CERTIFICATE|PKCS7|EC PARAMETERS")) {
            objects.add(
                    SourceObject.of(file, Map.of()).with(Result.SKIPPED).noting("the " + block.type() + " in " + file));
        }
    }

    public void addPkcs12(byte[] content, String file, String label, Supplier<SecretBytes> passphrase) {
        attempt(
                file,
                () -> Pkcs12File.open(content, file, passphrase, (store, typed) -> {
                    if (store.size() == 0) {
                        throw Fault.DATA_INVALID.because(
                                "it has no encrypted keys and no trusted certificates: convert it with `openssl pkcs12 -in FILE`, and use `ferrohsm import pem`");
                    }
                    for (String alias : Collections.list(store.aliases())) {
                        // Java numbers the entries that have no name, and Bouncy Castle uses their ids.
                        String name = alias.matches("[0-9]|[0-9a-f]{40}") ? label : alias;
                        Key key = store.getKey(alias, typed);
                        if (key == null) {
                            addCertificate(
                                    file, name, store.getCertificate(alias).getEncoded());
                        } else if (key instanceof PrivateKey) {
                            attempt(file, () -> addPair(file, name, SecretBytes.adopt(key.getEncoded())));
                            Pkcs12File.chain(store, alias)
                                    .forEach(certificate -> addCertificate(file, "", certificate));
                        } else {
                            attempt(file, () -> addSecret(file, name, key));
                        }
                    }
                    return true;
                }));
    }

    private void addPair(String file, String label, SecretBytes pkcs8) {
        try (pkcs8) {
            KeyImport.Halves halves = KeyImport.halves(mechanisms, pkcs8, publicTemplate, privateTemplate);
            AttributeValue id = id(halves.publicKeyInfo());
            if (keyLabels.putIfAbsent(id, label) == null) {
                for (Template half : List.of(halves.privateKey(), halves.publicKey())) {
                    objects.add(ready(
                            file,
                            half.toBuilder()
                                    .put(Cka.CKA_ID, id)
                                    .put(Cka.CKA_LABEL, label)
                                    .build()));
                }
            }
        }
    }

    private void addSecret(String file, String label, Key key) {
        boolean aes = key.getAlgorithm().startsWith("AES");
        if (!aes && !key.getAlgorithm().startsWith("Hmac")) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("the entry " + label + " is for " + key.getAlgorithm()
                    + ": only AES and HMAC secrets can be imported");
        }
        SourceObject object = ready(
                file,
                secretTemplate.toBuilder()
                        .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                        .put(Cka.CKA_KEY_TYPE, aes ? Ckk.CKK_AES : Ckk.CKK_GENERIC_SECRET)
                        .put(Cka.CKA_LABEL, label)
                        .put(Cka.CKA_ID, label)
                        .put(Cka.CKA_VALUE, key.getEncoded())
                        .put(Cka.CKA_ENCRYPT, aes)
                        .put(Cka.CKA_DECRYPT, aes)
                        .put(Cka.CKA_SIGN, !aes)
                        .put(Cka.CKA_VERIFY, !aes)
                        .build());
        if (objects.stream().noneMatch(other -> other.template().equals(object.template()))) {
            objects.add(object);
        }
    }

    private void addCertificate(String file, String label, byte[] encoded) {
        attempt(file, () -> {
            X509Certificate certificate = X509Text.read(encoded);
            certificates.merge(
                    certificate,
                    new Found(file, label, certificate),
                    (first, next) -> first.label.isEmpty() ? next : first);
        });
    }

    /** Everything that was added. */
    public List<SourceObject> objects() {
        List<SourceObject> all = new ArrayList<>(objects);
        certificates.values().forEach(found -> all.add(certificate(found)));
        publicKeyFiles.forEach((id, file) -> {
            if (!keyLabels.containsKey(id)) {
                all.add(SourceObject.of(file, Map.of())
                        .refused("a public key can only be imported with its private key"));
            }
        });
        return all;
    }

    private SourceObject certificate(Found found) {
        AttributeValue id = id(found.certificate.getPublicKey().getEncoded());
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

    /** Damage is a row in the report; a missing or wrong passphrase ends the command. */
    private void attempt(String file, Runnable step) {
        try {
            step.run();
        } catch (HsmException e) {
            if (e.fault() == Fault.PIN_INCORRECT) {
                throw e;
            }
            objects.add(SourceObject.unreadable(file, e));
        } catch (CliException e) {
            if (e.exit() != ExitCode.INVALID) {
                throw e;
            }
            objects.add(SourceObject.unreadable(file, e));
        }
    }

    private static SourceObject ready(String file, Template template) {
        return new SourceObject(file, template, Result.READY, List.of());
    }

    private static AttributeValue id(byte[] publicKeyInfo) {
        return AttributeValue.of(Arrays.copyOf(HostJce.sha256().digest(publicKeyInfo), ID_LENGTH));
    }
}
