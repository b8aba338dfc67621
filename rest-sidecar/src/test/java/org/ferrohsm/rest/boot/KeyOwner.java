// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.math.BigInteger;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.VersionId;

/** Somebody with the user PIN, who changes keys by name as the command does, or one object at a time as a PKCS#11 program does. */
record KeyOwner(Site site, Session session) {

    NamedKeyOperations named() {
        return site.as(session.application()).named();
    }

    NamedKey read(String name) {
        return named().read(session.handle(), name);
    }

    Version version(String label) {
        return read(label).versions().stream()
                .filter(version -> version.label().equals(label))
                .findFirst()
                .orElseThrow();
    }

    /** Each version's label and state. */
    List<String> versions(String name) {
        return read(name).versions().stream()
                .map(version -> version.label() + " " + version.state())
                .toList();
    }

    /** Returns the text of the effects. */
    String apply(NamedChange change) {
        return named().apply(session.handle(), change, "").plan().text();
    }

    String move(String label, Transition... transitions) {
        return Stream.of(transitions)
                .map(transition -> apply(NamedChange.move(Target.named(label), transition)))
                .collect(Collectors.joining("; "));
    }

    String destroy(String label) {
        return apply(NamedChange.destroy(Target.named(label)));
    }

    static NamedChange aes(String name, Template.Builder more) {
        return NamedChange.generate(
                name,
                Ckm.CKM_AES_KEY_GEN,
                more.put(Cka.CKA_VALUE_LEN, 32L).put(Cka.CKA_SENSITIVE, true).build(),
                Optional.empty());
    }

    /** A key with this number under the plain label, as the second preview and PKCS#11 programs leave them. */
    void rawKey(String label, int number) {
        site.runtime
                .keys()
                .generate(
                        session,
                        MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                        Template.builder()
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_SENSITIVE, true)
                                .put(Cka.CKA_LABEL, label)
                                .put(Cka.CKA_VALUE_LEN, 32L)
                                .put(Cka.CKA_ID, VersionId.next(number, site.clock, new SecureRandom()))
                                .build());
    }

    void copy(String label, String to) {
        site.runtime
                .objects()
                .copy(
                        session,
                        version(label).handle(),
                        Template.builder().put(Cka.CKA_LABEL, to).build());
    }

    /** How many objects PKCS#11 programs find under a label. */
    int count(String label) {
        return session.access()
                .find(Template.builder().put(Cka.CKA_LABEL, label).build())
                .length;
    }

    /** A certificate for a version's key, in DER. */
    byte[] certificate(String label, String subject, String issuer, PrivateKey signer) throws Exception {
        byte[] info = session.access()
                .open(version(label).handle(), Fault.KEY_HANDLE_INVALID)
                .attributes()
                .bytes(Cka.CKA_PUBLIC_KEY_INFO);
        return certificate(info, subject, issuer, signer);
    }

    static byte[] certificate(byte[] publicKey, String subject, String issuer, PrivateKey signer) throws Exception {
        Date time = Date.from(Instant.EPOCH);
        return new X509v3CertificateBuilder(
                        new X500Name(issuer),
                        BigInteger.ONE,
                        time,
                        time,
                        new X500Name(subject),
                        SubjectPublicKeyInfo.getInstance(publicKey))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer))
                .getEncoded();
    }
}
