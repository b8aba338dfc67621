// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pki.MlDsaCheck;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.PublicKeyType;
import org.ferrohsm.cli.remote.Answer;
import org.ferrohsm.cli.remote.AuthenticatedClient;
import org.ferrohsm.cli.remote.Call;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.sandbox.Limits;
import org.jspecify.annotations.Nullable;

/** Signs with a key of the HTTP service, and believes the answer only if it verifies. */
record RemoteSigner(
        Invocation invocation, AuthenticatedClient client, String label, SigningOptions signing, boolean sendsData) {
    private static final int LONGEST_PURPOSE = 200;

    private record MlDsaInput(Optional<byte[]> whole, byte[] mu) {}

    /** {@code file} is null for the standard input. */
    byte[] sign(@Nullable Path file, Signer signer, byte[] served) {
        SignatureCheck.Method method = method(served);
        long version = signer.number();
        requireNotReplaced(signer);
        byte[] signature =
                method.isMlDsa() ? signMlDsa(file, method, version, served) : sign(file, method, version, served);
        if (file != null
                && Files.isRegularFile(file)
                && !DataFiles.read(file, in -> SignatureCheck.verifies(in, method, served, signature))) {
            throw new CliException(ExitCode.INVALID, file + " has changed while the command waited: sign it again");
        }
        return signature;
    }

    private byte[] sign(@Nullable Path file, SignatureCheck.Method method, long version, byte[] served) {
        SignatureCheck check = DataFiles.read(file, in -> SignatureCheck.read(in, method, served, sendsData));
        return verified(perform(withPurpose(call(method, version, check.input()), file), version), check::accepts);
    }

    /**
     * The data goes whole if the service takes it, because a policy may allow only that. Otherwise its mu goes: the service has a limit
     * for each call, and a lower one for those that wait for approval.
     */
    private byte[] signMlDsa(@Nullable Path file, SignatureCheck.Method method, long version, byte[] served) {
        int most = sendsData ? Limits.DATA_BYTES : SignatureCheck.MOST_UNHASHED;
        MlDsaInput input = DataFiles.read(file, in -> {
            boolean isTooLong = file != null && Files.isRegularFile(file) && Files.size(file) > most;
            byte[] start = isTooLong ? new byte[0] : in.readNBytes(most + 1);
            Optional<byte[]> whole = isTooLong || start.length > most ? Optional.empty() : Optional.of(start);
            if (sendsData && whole.isEmpty()) {
                throw SignatureCheck.tooLongForModule();
            }
            return new MlDsaInput(
                    whole, MlDsaCheck.mu(new SequenceInputStream(new ByteArrayInputStream(start), in), served));
        });
        Call byMu = withPurpose(Call.post(path("/sign"), Map.of("mu", input.mu, "version", version)), file);
        try (RemoteApprovals approvals = new RemoteApprovals(invocation, client)) {
            Supplier<Answer> answer = input.whole
                    .flatMap(data -> approvals.askUnlessTooLong(withPurpose(call(method, version, data), file)))
                    .orElseGet(() -> askByMu(approvals, byMu));
            return verified(await(answer, version), signature -> MlDsaCheck.verifies(input.mu, served, signature));
        }
    }

    /** The user has not chosen the mechanism, so a refusal of it needs an explanation. */
    private static Supplier<Answer> askByMu(RemoteApprovals approvals, Call call) {
        try {
            return approvals.ask(call);
        } catch (CliException e) {
            throw String.valueOf(e.getMessage()).contains(Ckm.name(Ckm.CKM_ML_DSA_EXTERNAL_MU))
                    ? new CliException(
                            e.exit(),
                            e.getMessage() + ". The command sent an external mu, because the file is too long for one"
                                    + " call. With --files, it sends up to 2 MiB whole")
                    : e;
        }
    }

    private static byte[] verified(Answer answer, Predicate<byte[]> check) {
        byte[] signature = bytes(answer, answer.json().path("signature"));
        if (!check.test(signature)) {
            throw new CliException(ExitCode.INVALID, "the signature from " + answer.origin() + " does not verify");
        }
        return signature;
    }

    byte[] publicKey(long version) {
        Answer answer = client.send(Call.get(path("/public?format=pem&version=" + version)));
        return PemText.content(answer.require().http().body(), "the service's public key", "PUBLIC KEY");
    }

    JsonNode key() {
        return client.send(Call.get(path(""))).require().json();
    }

    static long newestVersion(JsonNode key) {
        return key.path("versions")
                .valueStream()
                .mapToLong(each -> each.path("version").asLong())
                .max()
                .orElse(1);
    }

    /** The service would answer as it does after a rotation during the wait. */
    void requireNotReplaced(Signer signer) {
        if (!signer.isActive() && newestVersion(key()) > signer.number()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    signer.described() + " is " + PlainText.line(signer.state())
                            + ", and only an active version signs");
        }
    }

    Answer perform(Call call, long version) {
        try (RemoteApprovals approvals = new RemoteApprovals(invocation, client)) {
            return await(approvals.ask(call), version);
        }
    }

    /** An approval is for one version. The service refuses one that has been retired since as if it had been chosen by mistake. */
    Answer await(Supplier<Answer> answer, long version) {
        try {
            return answer.get();
        } catch (CliException e) {
            if (e.exit() == ExitCode.UNSUPPORTED && newestVersion(key()) > version) {
                throw new CliException(
                        ExitCode.REFUSED,
                        "the key " + PlainText.quoted(label) + " was rotated while the command waited, and version "
                                + version + " no longer signs: run the command again to ask for the new version");
            }
            throw e;
        }
    }

    private SignatureCheck.Method method(byte[] publicKey) {
        return method(publicKey, signing.hashOr("sha256"), signing.isPss());
    }

    /** How a key signs with this hash. A key that has no choice ignores it. */
    static SignatureCheck.Method method(byte[] publicKey, String hash, boolean pss) {
        KeyType type = PublicKeyType.of(publicKey);
        boolean choosesHash = type == KeyType.RSA || type.ecdsaWidth() > 0;
        return new SignatureCheck.Method(
                type.toString(),
                choosesHash ? SigningOptions.jwsName(type == KeyType.RSA, hash, pss) : type.defaultSignature());
    }

    private Call call(SignatureCheck.Method method, long version, byte[] input) {
        return !method.signsDigest()
                ? Call.post(path("/sign?version=" + version), "application/octet-stream", input)
                        .header("Accept", "application/json")
                : Call.post(
                        path("/sign"),
                        Map.of(
                                sendsData ? "data" : "digest",
                                input,
                                "algorithm",
                                method.algorithm(),
                                "version",
                                version));
    }

    /** Without a purpose, approvers at least learn the file's name. */
    Call withPurpose(Call call, @Nullable Path file) {
        String purpose = invocation.settings().purpose();
        if (purpose.isEmpty() && file != null) {
            String name = String.valueOf(file.getFileName());
            purpose = name.length() <= LONGEST_PURPOSE ? name : "";
        }
        // Java sends only ASCII in headers; the rest goes as in RFC 8187.
        return purpose.isEmpty()
                ? call
                : call.header(
                        "FerroHSM-Purpose",
                        purpose.matches("[ -~]*") && !purpose.startsWith("UTF-8''")
                                ? purpose
                                : "UTF-8''"
                                        + URLEncoder.encode(purpose, StandardCharsets.UTF_8)
                                                .replace("+", "%20"));
    }

    String path(String rest) {
        return "/api/v1/keys/"
                + (label.matches("[A-Za-z0-9][A-Za-z0-9._@-]*")
                        ? label
                        : "~"
                                + Base64.getUrlEncoder()
                                        .withoutPadding()
                                        .encodeToString(label.getBytes(StandardCharsets.UTF_8)))
                + rest;
    }

    /** A signature in an answer. */
    static byte[] bytes(Answer answer, JsonNode field) {
        try {
            byte[] signature = field.binaryValue();
            if (signature == null) {
                throw answer.unexpected("no signature");
            }
            return signature;
        } catch (IOException e) {
            throw answer.unexpected("a signature that is not base64");
        }
    }
}
