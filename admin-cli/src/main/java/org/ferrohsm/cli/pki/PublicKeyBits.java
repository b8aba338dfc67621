// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.util.Optional;
import java.util.function.Supplier;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/** Reads a public key without its algorithm, which programs write in different ways. The result is empty if it cannot be read. */
public final class PublicKeyBits {
    private PublicKeyBits() {}

    public static Optional<byte[]> ofCertificate(byte[] certificate) {
        return read(() -> Certificate.getInstance(certificate).getSubjectPublicKeyInfo());
    }

    public static Optional<byte[]> ofInfo(byte[] subjectPublicKeyInfo) {
        return read(() -> SubjectPublicKeyInfo.getInstance(subjectPublicKeyInfo));
    }

    private static Optional<byte[]> read(Supplier<SubjectPublicKeyInfo> info) {
        try {
            return Optional.of(info.get().getPublicKeyData().getBytes());
        } catch (RuntimeException unreadable) {
            return Optional.empty();
        }
    }
}
