// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.CertificateList;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.TBSCertList;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.governance.CertificateWording;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.approval.ShownText;
import org.jspecify.annotations.Nullable;

/**
 * What verifiers match a revocation list to a certificate by.
 *
 * @param name in DER, since some verifiers compare the bytes
 * @param keyIdentifier empty if there is none
 */
record ListIssuer(byte[] name, byte[] keyIdentifier) {
    static ListIssuer of(X500Name name, @Nullable Extensions extensions) {
        AuthorityKeyIdentifier authority = AuthorityKeyIdentifier.fromExtensions(extensions);
        byte[] identifier = authority == null ? null : authority.getKeyIdentifierOctets();
        return new ListIssuer(X509.encode(name), identifier == null ? new byte[0] : identifier);
    }

    /** That of the lists which a CA with this certificate signs. */
    static ListIssuer ofAuthority(CertificateFacts own) {
        return new ListIssuer(X509.encode(own.subject()), own.keyIdentifier());
    }

    static ListIssuer ofList(byte[] der) {
        return X509.read(der, "the revocation list", bytes -> {
            TBSCertList list = CertificateList.getInstance(bytes).getTBSCertList();
            return of(list.getIssuer(), list.getExtensions());
        });
    }

    /** Whether a list is for all of its issuer's certificates. Verifiers obey these extensions even if they are not critical. */
    static boolean isComplete(byte[] der) {
        TBSCertList list = CertificateList.getInstance(der).getTBSCertList();
        return Stream.concat(
                        Stream.ofNullable(list.getExtensions()),
                        Stream.of(list.getRevokedCertificates())
                                .flatMap(entry -> Stream.ofNullable(entry.getExtensions())))
                .flatMap(extensions -> Stream.of(extensions.getExtensionOIDs()))
                .noneMatch(type -> type.equals(Extension.issuingDistributionPoint)
                        || type.equals(Extension.deltaCRLIndicator)
                        || type.equals(Extension.certificateIssuer));
    }

    boolean matches(ListIssuer other) {
        return Arrays.equals(name, other.name) && Arrays.equals(keyIdentifier, other.keyIdentifier);
    }

    String canonicalName() {
        return IssuedRow.canonical(new X500Principal(name));
    }

    /** Two names can look alike, so the digest of the bytes is shown too. */
    String inWords() {
        return CertificateWording.name(new X500Principal(name)) + " (SHA-256 " + KeyWording.fingerprint(name)
                + (keyIdentifier.length == 0
                        ? ", no key identifier)"
                        : ", key identifier " + ShownText.quoted(HexFormat.of().formatHex(keyIdentifier)) + ")");
    }

    byte[] encode() {
        RecordFields fields = RowFields.begin();
        fields.put(2, name);
        fields.put(3, keyIdentifier);
        return CborWriter.encode(fields.dictionary());
    }

    static ListIssuer decode(byte[] row) {
        return RowFields.decode(row, fields -> new ListIssuer(fields.anyBytes(2), fields.anyBytes(3)));
    }
}
