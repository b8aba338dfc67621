// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.CertificateTemplate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.token.TokenAccess;

/** The certificates of a client's keys, stored as the command and the Java provider do: a key's own has its id and label, and its issuers have neither. */
public record KeyCertificates(ObjectService objects) {
    private static final int LONGEST_CHAIN = 10;
    private static final int LONGEST_SERIAL_BITS = 168;

    public List<byte[]> chain(ClientCall caller, String label, long version) {
        RingKey key = KeyRing.require(caller, label).version(version);
        TokenAccess access = caller.session().access();
        List<X509Certificate> chain = new ArrayList<>();
        // Anybody can store a certificate under any id, so only its content counts.
        Optional<X509Certificate> next =
                newest(access, Cka.CKA_ID, key.attributes().bytes(Cka.CKA_ID), each -> certifies(each, key));
        while (next.isPresent() && chain.size() < LONGEST_CHAIN && !chain.contains(next.get())) {
            X509Certificate last = next.get();
            chain.add(last);
            next = newest(
                    access,
                    Cka.CKA_SUBJECT,
                    last.getIssuerX500Principal().getEncoded(),
                    each -> hasSigned(each, last) && !hasSigned(last, last));
        }
        return chain.stream().map(KeyCertificates::encode).toList();
    }

    /** Adds before it removes, so that a key is never without a certificate. Issuers stay, since other keys may share them. */
    public void replace(ClientCall caller, String label, long version, List<byte[]> encoded) {
        caller.require(Right.EDIT);
        RingKey key = KeyRing.require(caller, label).version(version);
        List<X509Certificate> chain = checked(encoded, key);
        TokenAccess access = caller.session().access();
        long[] old = access.find(key.certificates());
        for (int i = chain.size() - 1; i >= 0; i--) {
            X509Certificate certificate = chain.get(i);
            if (i == 0) {
                store(caller, certificate, key.attributes());
            } else if (newest(
                            access,
                            Cka.CKA_SUBJECT,
                            certificate.getSubjectX500Principal().getEncoded(),
                            certificate::equals)
                    .isEmpty()) {
                store(caller, certificate, AttributeSet.EMPTY);
            }
        }
        for (long handle : old) {
            objects.destroy(caller.session(), handle);
        }
    }

    private static List<X509Certificate> checked(List<byte[]> encoded, RingKey key) {
        if (encoded.size() > LONGEST_CHAIN) {
            throw Fault.DATA_LEN_RANGE.because("a chain can have at most " + LONGEST_CHAIN + " certificates");
        }
        List<X509Certificate> chain = encoded.stream()
                .map(der -> parse(der)
                        .filter(each -> each.getSerialNumber().bitLength() <= LONGEST_SERIAL_BITS)
                        .orElseThrow(() -> Fault.DATA_INVALID.because("a certificate is malformed")))
                .toList();
        if (!chain.isEmpty() && !certifies(chain.get(0), key)) {
            throw Fault.DATA_INVALID.because(
                    "the first certificate is not for version " + key.number() + " of this key");
        }
        for (int i = 1; i < chain.size(); i++) {
            if (!hasSigned(chain.get(i), chain.get(i - 1))) {
                throw Fault.DATA_INVALID.because(
                        "certificate " + (i + 1) + " is not the issuer of the one before it: check their order");
            }
        }
        return chain;
    }

    private void store(ClientCall caller, X509Certificate certificate, AttributeSet key) {
        try {
            objects.create(
                    caller.session(),
                    CertificateTemplate.of(
                            certificate,
                            key.bytes(Cka.CKA_ID),
                            new String(key.bytes(Cka.CKA_LABEL), StandardCharsets.UTF_8)));
        } catch (CertificateEncodingException e) {
            throw Fault.DATA_INVALID.because("a certificate is malformed", e);
        }
    }

    private static Optional<X509Certificate> newest(
            TokenAccess access, long attribute, byte[] value, Predicate<X509Certificate> fits) {
        return access
                .loadAll(Template.builder()
                        .put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                        .put(attribute, value)
                        .build())
                .stream()
                .flatMap(object -> parse(object.attributes().bytes(Cka.CKA_VALUE)).stream())
                .filter(fits)
                .reduce((older, newer) -> newer);
    }

    private static boolean certifies(X509Certificate certificate, RingKey key) {
        return Arrays.equals(certificate.getPublicKey().getEncoded(), key.publicKey());
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static Optional<X509Certificate> parse(byte[] der) {
        try {
            return Optional.of((X509Certificate)
                    CertificateFactory.getInstance("X.509", "SUN").generateCertificate(new ByteArrayInputStream(der)));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private static byte[] encode(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate keeps its encoding", e);
        }
    }
}
