// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.ferrohsm.cli.input.Unreadable;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.text.DistinguishedName;

/**
 * Whom a certificate is for.
 *
 * @param names hosts, addresses and people besides the subject
 * @param signs whether the key can sign
 * @param decrypts whether it can decrypt, unwrap or agree on a secret
 */
public record Owner(
        X500Name subject, List<GeneralName> names, SubjectPublicKeyInfo key, boolean signs, boolean decrypts) {
    private static final Pattern AGREES = Pattern.compile("1\\.3\\.101\\.11[01]");
    private static final Pattern ML_KEM = Pattern.compile("2\\.16\\.840\\.1\\.101\\.3\\.4\\.4\\.[1-3]");
    private static final int SHORTEST_RSA = 2048;

    /** The holder of a key that is elsewhere, without a name. The key can do all that its algorithm can. */
    public static Owner of(byte[] publicKeyInfo) {
        SubjectPublicKeyInfo key = SubjectPublicKeyInfo.getInstance(EcEncodings.publicKey(publicKeyInfo));
        String algorithm = key.getAlgorithm().getAlgorithm().getId();
        boolean signs = !AGREES.matcher(algorithm).matches()
                && !ML_KEM.matcher(algorithm).matches();
        return new Owner(new X500Name(new RDN[0]), List.of(), key, signs, true);
    }

    /** The same with a key that is only allowed this much. */
    public Owner limitedTo(boolean signing, boolean decrypting) {
        return new Owner(subject, names, key, signs && signing, decrypts && decrypting);
    }

    /** The same with the subject that {@code --subject} gives. */
    public Owner withSubject(String typed) {
        Unreadable.refuse(typed, "--subject");
        try {
            return with(X500Name.getInstance(DistinguishedName.parse(typed).getEncoded()), names);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, "--subject " + typed + " is not a name: " + e.getMessage());
        }
    }

    /** The same with the names that {@code --name} gives, after those that it has. */
    public Owner withMoreNames(List<String> typed) {
        return with(
                subject,
                Stream.concat(names.stream(), typed.stream().map(AlternativeNames::parse))
                        .toList());
    }

    public Owner withoutNames() {
        return with(subject, List.of());
    }

    Owner with(X500Name newSubject, List<GeneralName> newNames) {
        return new Owner(newSubject, newNames.stream().distinct().toList(), key, signs, decrypts);
    }

    public boolean hasSubject() {
        return subject.size() > 0;
    }

    boolean hasName(int tag) {
        return names.stream().anyMatch(name -> name.getTagNo() == tag);
    }

    /** The values that the subject has for an attribute. */
    List<String> inSubject(ASN1ObjectIdentifier attribute) {
        return Stream.of(subject.getRDNs())
                .flatMap(rdn -> Stream.of(rdn.getTypesAndValues()))
                .filter(each -> each.getType().equals(attribute) && each.getValue() instanceof ASN1String)
                .map(each -> ((ASN1String) each.getValue()).getString())
                .toList();
    }

    /** The key usage bit with which others encrypt for this key, or 0. */
    int encryptionUsage() {
        ASN1ObjectIdentifier algorithm = key.getAlgorithm().getAlgorithm();
        if (!decrypts) {
            return 0;
        }
        if (algorithm.equals(PKCSObjectIdentifiers.rsaEncryption)
                || ML_KEM.matcher(algorithm.getId()).matches()) {
            return KeyUsage.keyEncipherment;
        }
        return algorithm.equals(X9ObjectIdentifiers.id_ecPublicKey)
                        || AGREES.matcher(algorithm.getId()).matches()
                ? KeyUsage.keyAgreement
                : 0;
    }

    boolean hasShortKey() {
        return key.getAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.rsaEncryption)
                && RSAPublicKey.getInstance(key.getPublicKeyData().getOctets())
                                .getModulus()
                                .bitLength()
                        < SHORTEST_RSA;
    }

    /** Adds the names, which are critical if they are all that there is (RFC 5280 section 4.2.1.6). */
    void extend(ExtensionsGenerator extensions) throws IOException {
        if (!names.isEmpty()) {
            extensions.addExtension(
                    Extension.subjectAlternativeName,
                    !hasSubject(),
                    new GeneralNames(names.toArray(GeneralName[]::new)));
        } else if (!hasSubject()) {
            throw new CliException(ExitCode.USAGE, "there is neither a subject nor a name: give --subject or --name");
        }
    }

    public boolean hasKeyOf(X509Certificate certificate) {
        return key().equals(of(certificate.getPublicKey().getEncoded()).key());
    }
}
