// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import static org.ferrohsm.core.admin.AuthorityOperations.MAX_ENTRIES;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERGeneralizedTime;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.CertificateList;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.TBSCertList;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V2TBSCertListGenerator;
import org.ferrohsm.core.admin.AuthorityOperations.ListInfo;
import org.ferrohsm.core.admin.AuthorityOperations.Revocation;
import org.ferrohsm.core.admin.AuthorityOperations.RevocationReason;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/**
 * What a revocation list says (RFC 5280 section 5.1).
 *
 * @param number 0 if it has none
 * @param nextUpdate 0 if it has none
 * @param invalidSince the invalidity date of those entries that have one (section 5.3.2)
 */
record ListContent(
        X500Name issuer,
        BigInteger number,
        long thisUpdate,
        long nextUpdate,
        SortedMap<BigInteger, Revocation> entries,
        SortedMap<BigInteger, Long> invalidSince) {
    /** RFC 5280 allows 20 bytes, and later lists need room above it. */
    private static final int MAX_NUMBER_BITS = 158;

    /** Reads a signed list, without checking its signature. Its entries count as listed. */
    static ListContent read(byte[] der) {
        return X509.read(
                der,
                "the revocation list",
                bytes -> of(CertificateList.getInstance(bytes).getTBSCertList()));
    }

    static ListContent readUnsigned(byte[] der) {
        return X509.read(der, "the unsigned list", bytes -> of(TBSCertList.getInstance(bytes)));
    }

    private static ListContent of(TBSCertList list) {
        requireOrdinary(list.getExtensions());
        SortedMap<BigInteger, Revocation> entries = new TreeMap<>();
        SortedMap<BigInteger, Long> invalidSince = new TreeMap<>();
        for (TBSCertList.CRLEntry entry : list.getRevokedCertificates()) {
            requireOrdinary(entry.getExtensions());
            entries.put(
                    X509.serial(entry.getUserCertificate()),
                    new Revocation(X509.millis(entry.getRevocationDate()), reason(entry), true));
            ASN1Encodable since = Extensions.getExtensionParsedValue(entry.getExtensions(), Extension.invalidityDate);
            if (since != null) {
                invalidSince.put(X509.serial(entry.getUserCertificate()), X509.millis(Time.getInstance(since)));
            }
        }
        requireRoom(entries.size());
        CRLNumber number =
                CRLNumber.getInstance(Extensions.getExtensionParsedValue(list.getExtensions(), Extension.cRLNumber));
        if (number != null && number.getCRLNumber().bitLength() > MAX_NUMBER_BITS) {
            throw Fault.DATA_INVALID.because("the list's number leaves no room for a higher one");
        }
        X509.principal(list.getIssuer());
        return new ListContent(
                list.getIssuer(),
                number == null ? BigInteger.ZERO : number.getCRLNumber(),
                X509.millis(list.getThisUpdate()),
                list.getNextUpdate() == null ? 0 : X509.millis(list.getNextUpdate()),
                entries,
                invalidSince);
    }

    static void requireRoom(int entries) {
        if (entries > MAX_ENTRIES) {
            throw Fault.DATA_LEN_RANGE.because(
                    "a list can have at most " + MAX_ENTRIES
                            + " entries: make room with `ferrohsm cert crl NAME --omit-ended-before DATE`, or move to a new CA");
        }
    }

    /** A critical extension changes what the entries mean. */
    private static void requireOrdinary(@Nullable Extensions extensions) {
        if (extensions != null && extensions.getCriticalExtensionOIDs().length > 0) {
            throw Fault.DATA_INVALID.because(
                    "the list has the critical extension " + extensions.getCriticalExtensionOIDs()[0]
                            + ": delta, partial and indirect lists are not supported");
        }
    }

    private static RevocationReason reason(TBSCertList.CRLEntry entry) {
        CRLReason reason =
                CRLReason.getInstance(Extensions.getExtensionParsedValue(entry.getExtensions(), Extension.reasonCode));
        return RevocationReason.of(reason == null ? 0 : reason.getValue().longValueExact())
                .orElseThrow(() -> Fault.DATA_INVALID.because("the list has the certificate "
                        + X509.serial(entry.getUserCertificate()).toString(16)
                        + " on hold, which is not supported: revoke or release it in the CA that made the list"));
    }

    /** The TBSCertList. */
    byte[] encode(AlgorithmIdentifier algorithm, byte[] keyIdentifier) {
        V2TBSCertListGenerator list = new V2TBSCertListGenerator();
        list.setSignature(algorithm);
        list.setIssuer(issuer);
        list.setThisUpdate(X509.time(thisUpdate));
        list.setNextUpdate(X509.time(nextUpdate));
        // The generator leaves out the reason "unspecified", as section 5.3.1 asks.
        entries.forEach((serial, revocation) -> list.addCRLEntry(
                new ASN1Integer(serial),
                X509.time(revocation.time()),
                revocation.reason().code(),
                invalidSince.containsKey(serial)
                        ? new DERGeneralizedTime(Date.from(Instant.ofEpochMilli(invalidSince.get(serial))))
                        : null));
        List<Extension> extensions = new ArrayList<>();
        if (keyIdentifier.length > 0) {
            extensions.add(new Extension(
                    Extension.authorityKeyIdentifier, false, X509.encode(new AuthorityKeyIdentifier(keyIdentifier))));
        }
        extensions.add(new Extension(Extension.cRLNumber, false, X509.encode(new CRLNumber(number))));
        list.setExtensions(new Extensions(extensions.toArray(Extension[]::new)));
        return X509.encode(list.generateTBSCertList());
    }

    ListInfo info() {
        return new ListInfo(number.toString(), thisUpdate, nextUpdate, entries.size());
    }
}
