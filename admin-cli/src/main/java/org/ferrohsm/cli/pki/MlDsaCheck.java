// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.crypto.mechanism.family.ExternalMu;

/** Computes the external mu of some data, and verifies an ML-DSA signature with it. Public keys are a SubjectPublicKeyInfo. */
public final class MlDsaCheck {
    private MlDsaCheck() {}

    public static byte[] mu(InputStream data, byte[] publicKey) throws IOException {
        ExternalMu mu = new ExternalMu(ExternalMu.keyHash(publicKey));
        data.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), mu));
        return mu.digest();
    }

    public static boolean verifies(byte[] mu, byte[] publicKey, byte[] signature) {
        MLDSASigner verifier = new MLDSASigner();
        try {
            verifier.init(false, PublicKeyFactory.createKey(publicKey));
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(ExitCode.INVALID, "the public key cannot verify ML-DSA: " + e.getMessage());
        }
        return verifier.verifyMuSignature(mu, signature);
    }
}
