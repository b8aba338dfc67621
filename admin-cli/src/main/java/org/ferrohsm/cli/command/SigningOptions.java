// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.CertificateWriter;
import org.ferrohsm.cli.pki.SigningMethod;
import org.ferrohsm.client.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how a key signs. */
public final class SigningOptions {
    @Option(
            names = "--hash",
            paramLabel = "HASH",
            description = "sha256 (default), sha384 or sha512; Ed25519, ML-DSA and SLH-DSA keys have their own")
    SigningMethod.@Nullable Hash hash;

    @Option(names = "--pss", description = "use RSA-PSS instead of PKCS#1 v1.5; the salt is as long as the hash")
    boolean pss;

    /** Writes certificates and requests signed by this key, which know no PSS here. */
    public CertificateWriter certificates(Session session, StoredKey key) {
        if (pss) {
            throw new CliException(ExitCode.USAGE, "--pss is not supported for certificates");
        }
        SigningMethod method = of(key);
        return new CertificateWriter(key.publicKeyInfo(), method, new DataSigner(session, key, method)::sign);
    }

    /** What JWS, and so the HTTP service, calls the method of an RSA or EC key. */
    public static String jwsName(boolean rsa, String hash, boolean pss) {
        return (rsa ? (pss ? "PS" : "RS") : "ES") + hash.substring("sha".length());
    }

    /** The name of the hash that was chosen. */
    public String hashOr(String otherwise) {
        return hash == null ? otherwise : hash.name();
    }

    public boolean isPss() {
        return pss;
    }

    /** How this key signs. */
    public SigningMethod of(StoredKey key) {
        return SigningMethod.of(key.keyType(), SigningMethod.Hash.valueOf(hashOr("sha256")), pss);
    }
}
