// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.Map;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.cli.remote.Answer;
import org.ferrohsm.cli.remote.AuthenticatedClient;
import org.ferrohsm.cli.remote.Call;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.Packets;
import org.jspecify.annotations.Nullable;

/** Signs with a key of the HTTP service, and believes the answer only if it verifies. */
record RemoteSigner(
        Invocation invocation, AuthenticatedClient client, String label, SigningOptions signing, boolean sendsData) {
    private static final int LONGEST_PURPOSE = 200;

    /**
     * @param file null for the standard input
     * @param expected the public key or certificate that the key must have; null to trust the service
     */
    byte[] sign(@Nullable Path file, @Nullable Path expected) {
        JsonNode key = key();
        String type = key.path("type").asText();
        SignatureCheck.Method method = new SignatureCheck.Method(type, algorithm(type));
        long version = newestVersion(key);
        byte[] served = publicKey(version, expected);
        SignatureCheck check = DataFiles.read(file, in -> SignatureCheck.read(in, method, served, sendsData));
        Answer answer = perform(withPurpose(call(method, version, check.input()), file), version);
        byte[] signature = bytes(answer, answer.json().path("signature"));
        if (!check.accepts(signature)) {
            throw new CliException(
                    ExitCode.INVALID, "the signature from " + client.service().origin() + " does not verify");
        }
        if (file != null
                && Files.isRegularFile(file)
                && !DataFiles.read(file, in -> SignatureCheck.read(in, method, served, sendsData))
                        .accepts(signature)) {
            throw new CliException(ExitCode.INVALID, file + " has changed while the command waited: sign it again");
        }
        return signature;
    }

    /** Compares it with {@code expected} before anybody is asked to approve a signature that would be thrown away. */
    byte[] publicKey(long version, @Nullable Path expected) {
        byte[] served = served(version);
        if (expected != null && !Arrays.equals(publicKeyIn(expected), served)) {
            throw new CliException(
                    ExitCode.INVALID,
                    expected + " is not the public key of version " + version + " of " + PlainText.quoted(label)
                            + " at " + client.service().origin() + ": " + mismatch(publicKeyIn(expected), version));
        }
        return served;
    }

    /** The file is the job's last guard against a swapped key, so only a rotation is a reason to change it. */
    private String mismatch(byte[] expected, long version) {
        return key().path("versions")
                .valueStream()
                .map(each -> each.path("version").asLong())
                .filter(older -> older < version)
                .sorted(Comparator.reverseOrder())
                .filter(older -> Arrays.equals(expected, served(older)))
                .findFirst()
                .map(older -> "it is that of version " + older
                        + ", so the key was rotated. Once its administrators confirm that, update the file")
                .orElse("it matches no version, so the key was replaced, or this is the wrong key or service."
                        + " Keep the file as it is, and tell the key's administrators");
    }

    private byte[] served(long version) {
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

    /** An approval is for one version. The service refuses one that has been retired since as if it had been chosen by mistake. */
    Answer perform(Call call, long version) {
        try {
            return RemoteApproval.perform(invocation, client, call);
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

    String algorithm(String type) {
        if (type.equals("ed25519")) {
            return SignatureCheck.EDDSA;
        }
        if (type.startsWith("ml-dsa:")) {
            return SignatureCheck.ML_DSA + "-" + type.substring("ml-dsa:".length());
        }
        if (!type.startsWith("ec:") && !type.startsWith("rsa")) {
            throw new CliException(
                    ExitCode.UNSUPPORTED,
                    "the key " + PlainText.quoted(label) + " has the type " + type
                            + ", but --server needs an RSA, EC, Ed25519 or ML-DSA key");
        }
        return signing.jwsName(type.startsWith("rsa"));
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

    private static byte[] publicKeyIn(Path file) {
        byte[] content = TextFile.bytes(file);
        if (Packets.isOpenPgp(content)) {
            return OpenPgpCertificate.read(content).key().publicKeyInfo();
        }
        return new String(content, StandardCharsets.ISO_8859_1).contains("BEGIN CERTIFICATE")
                ? X509Text.read(PemText.certificates(content, file.toString()).get(0))
                        .getPublicKey()
                        .getEncoded()
                : PemText.content(content, file.toString(), "PUBLIC KEY");
    }
}
