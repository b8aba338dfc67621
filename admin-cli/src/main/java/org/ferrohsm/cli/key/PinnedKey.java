// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.Packets;
import org.ferrohsm.core.text.SmallText;

/**
 * The key that a job trusts: a public key, a certificate, or an OpenPGP fingerprint.
 *
 * @param matcher those of some versions, newest first, that are this key, the best first
 * @param fingerprint that of a pinned OpenPGP certificate; otherwise empty
 */
record PinnedKey(String name, BiFunction<Signers, List<Signer>, List<Signer>> matcher, String fingerprint) {
    static PinnedKey read(Path file) {
        String name = file.toString();
        OpenPgpName fingerprint = new OpenPgpName(name);
        // A file with that name, which a build could write, must not take its place.
        if (fingerprint.isFingerprint()) {
            return new PinnedKey(
                    name,
                    (signers, versions) ->
                            CertifiedSigner.named(fingerprint, CertifiedSigner.among(signers, versions)).stream()
                                    .map(CertifiedSigner::signer)
                                    .toList(),
                    "");
        }
        byte[] content = TextFile.bytes(file);
        String text = SmallText.ascii(content);
        if (Packets.isOpenPgp(content) || text.contains("-----BEGIN PGP ")) {
            OpenPgpCertificate pinned = OpenPgpCertificate.read(
                    Packets.isOpenPgp(content) ? content : text.getBytes(StandardCharsets.UTF_8));
            return of(
                    name,
                    info -> pinned.keyFor(info)
                            .filter(pinned.signingKeys()::contains)
                            .isPresent(),
                    pinned.key().fingerprint());
        }
        byte[] pinned = text.contains("BEGIN CERTIFICATE")
                ? X509Text.read(PemText.certificates(content, name).get(0))
                        .getPublicKey()
                        .getEncoded()
                : PemText.content(content, name, "PUBLIC KEY");
        return of(name, pinned);
    }

    /** The key with this SubjectPublicKeyInfo. */
    static PinnedKey of(String name, byte[] publicKey) {
        return of(name, info -> Arrays.equals(publicKey, info), "");
    }

    private static PinnedKey of(String name, Predicate<byte[]> isPinned, String fingerprint) {
        return new PinnedKey(
                name,
                (signers, versions) -> versions.stream()
                        .filter(each -> isPinned.test(signers.publicKey(each)))
                        .toList(),
                fingerprint);
    }

    List<Signer> among(Signers signers, List<Signer> versions) {
        return matcher.apply(signers, versions);
    }

    /** A pinned certificate also pins the fingerprint, by which others look for the key. */
    void requireSameFingerprint(OpenPgpCertificate served) {
        if (!fingerprint.isEmpty() && !fingerprint.equals(served.key().fingerprint())) {
            throw otherCertificate(served);
        }
    }

    static CliException otherCertificate(OpenPgpCertificate served) {
        return new CliException(
                ExitCode.INVALID,
                "the service has another OpenPGP certificate for the key, with the fingerprint "
                        + served.key().fingerprint());
    }
}
