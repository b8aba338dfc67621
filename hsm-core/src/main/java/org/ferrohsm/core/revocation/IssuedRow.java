// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import java.math.BigInteger;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.AuthorityOperations.Issued;
import org.ferrohsm.core.admin.AuthorityOperations.Revocation;
import org.ferrohsm.core.admin.AuthorityOperations.RevocationReason;
import org.ferrohsm.core.governance.KeyWording;
import org.jspecify.annotations.Nullable;

/**
 * A certificate as the token records it.
 *
 * @param issuer the CA's name in it, in canonical form; empty if it is known only from a list
 */
record IssuedRow(BigInteger serial, String subject, String issuer, long notAfter, boolean isAuthority) {
    static IssuedRow of(CertificateFacts certificate) {
        return new IssuedRow(
                certificate.serial(),
                certificate.owner(),
                canonical(certificate.issuer()),
                certificate.notAfter(),
                certificate.isAuthority());
    }

    static IssuedRow fromList(BigInteger serial) {
        return new IssuedRow(serial, "", "", 0, false);
    }

    static String canonical(X500Principal name) {
        return name.getName(X500Principal.CANONICAL);
    }

    boolean isFromList() {
        return issuer.isEmpty();
    }

    Issued view(@Nullable Revocation revocation) {
        return new Issued(
                serial.toString(16),
                subject,
                isFromList() ? Optional.empty() : Optional.of(notAfter),
                Optional.ofNullable(revocation));
    }

    /** For approvers. Only our own words stand outside the quotes. */
    String inWords(RevocationReason reason) {
        return (isAuthority ? "the CA " : "") + KeyWording.quoted(subject) + " (serial " + serial.toString(16) + ", "
                + reason + ")";
    }

    byte[] encode() {
        RecordFields fields = RowFields.begin();
        fields.put(2, serial.toByteArray());
        fields.put(3, subject);
        fields.put(4, issuer);
        fields.put(5, notAfter);
        fields.put(6, isAuthority ? 1 : 0);
        return CborWriter.encode(fields.dictionary());
    }

    static IssuedRow decode(byte[] row) {
        return RowFields.decode(
                row,
                fields -> new IssuedRow(
                        new BigInteger(fields.anyBytes(2)),
                        fields.text(3),
                        fields.text(4),
                        fields.number(5),
                        fields.number(6) == 1));
    }
}
