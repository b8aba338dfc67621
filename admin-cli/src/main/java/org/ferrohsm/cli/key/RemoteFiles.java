// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.remote.Answer;
import org.ferrohsm.cli.remote.Call;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.openpgp.ClearText;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.openpgp.Sha2;

/** Signs files with a key of the HTTP service, and believes the answer only if every signature verifies. */
record RemoteFiles(RemoteSigner remote) {
    /** Sends the call, and returns what waits for its signatures. {@code issuer} is empty for bare ones. */
    Supplier<List<byte[]>> ask(RemoteApprovals approvals, Order order, byte[] publicKey, Optional<OpenPgpKey> issuer) {
        long version = order.signer().number();
        remote.requireNotReplaced(order.signer());
        Supplier<Answer> answer = approvals.ask(remote.withPurpose(call(order.call(), version), null));
        return () -> verified(remote.await(answer, version), order.files(), order.call(), publicKey, issuer);
    }

    private List<byte[]> verified(
            Answer answer, FileSet files, SignFiles order, byte[] publicKey, Optional<OpenPgpKey> issuer) {
        SignatureCheck.Method method = RemoteSigner.method(publicKey, order.hash(), order.pss());
        List<byte[]> signatures = answer.json()
                .path("signatures")
                .valueStream()
                .map(each -> RemoteSigner.bytes(answer, each))
                .toList();
        if (signatures.size() != order.files().size()) {
            throw answer.unexpected(
                    signatures.size() + " signatures for " + order.files().size() + " files");
        }
        for (int i = 0; i < signatures.size(); i++) {
            byte[] signature = signatures.get(i);
            boolean verifies = files.readSigned(
                    order,
                    i,
                    in -> issuer.isPresent()
                            ? verifies(issuer.get(), order, in, signature)
                            : SignatureCheck.verifies(in, method, publicKey, signature));
            if (!verifies) {
                files.requireUnchanged(order, publicKey, i);
                throw new CliException(
                        ExitCode.INVALID,
                        "a signature from " + answer.origin() + " does not verify, so none was written");
            }
        }
        return signatures;
    }

    private Call call(SignFiles order, long version) {
        List<Map<String, Object>> files = order.files().stream()
                .map(file -> Map.<String, Object>of(
                        "name", file.name(), file.form().name().toLowerCase(Locale.ROOT), file.content()))
                .toList();
        return Call.post(
                remote.path("/sign-files"),
                Map.of(
                        "format",
                        order.format().toString(),
                        "hash",
                        order.hash(),
                        "pss",
                        order.pss(),
                        "files",
                        files,
                        "version",
                        version));
    }

    private static boolean verifies(OpenPgpKey issuer, SignFiles order, InputStream file, byte[] signature)
            throws IOException {
        if (order.format() != SignatureFormat.OPENPGP_CLEAR) {
            return issuer.hasSigned(file, signature);
        }
        ClearText text = ClearText.of(file.readNBytes(FileInput.MAX_DATA + 1), "the file");
        byte[] frame = text.framed(Sha2.named(order.hash()));
        String rest = new String(signature, ISO_8859_1).substring(Math.min(frame.length, signature.length));
        return Arrays.equals(frame, Arrays.copyOf(signature, frame.length))
                && rest.matches("-----BEGIN PGP SIGNATURE-----\n[A-Za-z0-9+/=\n]+-----END PGP SIGNATURE-----\n")
                && issuer.hasSigned(new ByteArrayInputStream(text.canonical()), rest.getBytes(ISO_8859_1));
    }

    Optional<OpenPgpCertificate> certificate(long version) {
        Answer answer = remote.client().send(Call.get(remote.path("/openpgp?version=" + version)));
        // A missing key or version is a 404 too, but with a fault.
        return answer.status() == 404 && answer.isRefusal() && !answer.hasFault()
                ? Optional.empty()
                : Optional.of(OpenPgpCertificate.read(answer.require().http().body()));
    }

    OpenPgpCertificate certify(long version, String userId, boolean replace) {
        Call call =
                Call.post(remote.path("/openpgp"), Map.of("userId", userId, "replace", replace, "version", version));
        Answer answer = remote.perform(remote.withPurpose(call, null), version);
        return OpenPgpCertificate.read(
                answer.json().path("certificate").asText().getBytes(US_ASCII));
    }
}
