// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.security.cert.CertificateEncodingException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.CertificateTemplate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;

/** Certificates as objects of the token: a key's own has its CKA_ID and label, its issuers have neither. */
public final class CertificateShelf {
    private final Session session;

    public CertificateShelf(Session session) {
        this.session = session;
    }

    /** The certificate behind a stored object, in DER. */
    public byte[] read(StoredKey certificate) {
        AttributeValue value = session.read(certificate.handle(), Cka.CKA_VALUE).get(Cka.CKA_VALUE);
        if (value == null) {
            throw Fault.DATA_INVALID.because("the token stores only the certificate's URL");
        }
        return value.asBytes();
    }

    /** Stores a key's chain, the key's own certificate first wherever it stands; returns how many were new. */
    public int storeChain(StoredKey key, List<byte[]> chain) {
        int stored = 0;
        for (byte[] certificate : chain) {
            boolean isOwn = isOf(certificate, key);
            if (find(certificate).length == 0) {
                store(certificate, isOwn ? HexFormat.of().parseHex(key.id()) : new byte[0], isOwn ? key.label() : "");
                stored++;
            }
        }
        return stored;
    }

    public static boolean isOf(byte[] certificate, StoredKey key) {
        return Arrays.equals(X509Text.read(certificate).getPublicKey().getEncoded(), key.publicKeyInfo());
    }

    private long[] find(byte[] certificate) {
        return session.search(Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                .put(Cka.CKA_VALUE, certificate)
                .build());
    }

    /** Stores one certificate. */
    public void store(byte[] encoded, byte[] id, String label) {
        try {
            session.create(CertificateTemplate.of(X509Text.read(encoded), id, label));
        } catch (CertificateEncodingException e) {
            throw Fault.DATA_INVALID.because("the certificate cannot be encoded", e);
        }
    }
}
