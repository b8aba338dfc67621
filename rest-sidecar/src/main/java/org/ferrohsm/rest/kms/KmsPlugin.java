// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kms;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.Decrypt;
import org.ferrohsm.core.admin.KeyAction.Encrypt;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.KeyVersion;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.BearerToken;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.InternalErrors;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.watch.Log;

/**
 * Encrypts the API server's data keys with one key. The key id is the id of the key's version, so Kubernetes notices a rotation.
 *
 * @param tokenFile has the API token; it is read for every call, so it can be replaced at any time
 */
public record KmsPlugin(ServiceOperations service, ClientKeyOperations keys, String label, Path tokenFile, Log log) {
    private static final String SERVICE = "/v2.KeyManagementService/";

    /** gRPC's codes for HTTP's. */
    private static final Map<Integer, String> CODES = Map.of(
            400, "3", 422, "3", 401, "16", 403, "7", 404, "5", 405, "12", 409, "9", 413, "8", 429, "8", 503, "14");

    private static final String INTERNAL = "13";

    /** As long as the API server's own data keys. */
    private static final int PROBE_BYTES = 32;

    /** Keeps the socket from opening anything else that the key has encrypted. */
    private static final String ASSOCIATED = "kubernetes-kms-v2";

    private record Sealed(byte[] data, KeyVersion version) {}

    public Reply answer(Exchange call) {
        try {
            return Reply.of("application/grpc", invoke(call.path(), call.body()))
                    .trailers(Map.of("grpc-status", "0"));
        } catch (RuntimeException | Error e) {
            RuntimeException failure = InternalErrors.withId(e);
            Problem problem = Problem.of(failure);
            log.failed(UUID.randomUUID(), failure);
            return Reply.of("application/grpc", new byte[0])
                    .header("grpc-status", CODES.getOrDefault(problem.status(), INTERNAL))
                    .header("grpc-message", problem.detail().replaceAll("[^ -~]|%", "?"));
        }
    }

    /** Answers one framed message with another. */
    public byte[] invoke(String method, byte[] frame) {
        GrpcMessage request = GrpcMessage.decode(frame);
        String credential = credential();
        return switch (method) {
            case SERVICE + "Status" ->
                GrpcMessage.encode(
                        ascii("v2"), ascii("ok"), ascii(probe(credential).id()));
            case SERVICE + "Encrypt" -> {
                Sealed sealed = encrypt(credential, request.field(1));
                yield GrpcMessage.encode(sealed.data, ascii(sealed.version.id()));
            }
            case SERVICE + "Decrypt" -> {
                KeyVersion version = service.key(credential, label).versions().stream()
                        .filter(each -> Arrays.equals(ascii(each.id()), request.field(3)))
                        .findFirst()
                        .orElseThrow(() -> Problem.notFound("the key has no version with that key id"));
                yield GrpcMessage.encode(decrypt(credential, version, request.field(1)));
            }
            default -> throw new Problem(405, "method-not-allowed", "this socket serves KMS v2 only");
        };
    }

    /**
     * Encrypts and decrypts, and returns the version that did. The call itself has to fail: as long as Status answers with the same
     * key id, healthy or not, the API server goes on writing secrets under its cached data key.
     */
    private KeyVersion probe(String credential) {
        service.checkReady();
        Sealed sealed = encrypt(credential, new byte[PROBE_BYTES]);
        decrypt(credential, sealed.version, sealed.data);
        return sealed.version;
    }

    /** The daemon picks the version, because a rotation could retire one that was read before. */
    private Sealed encrypt(String credential, byte[] plaintext) {
        CallResult sealed = use(credential, 0, new Encrypt(plaintext, ascii(ASSOCIATED), false));
        return new Sealed(
                sealed.data(),
                service.key(credential, label).versions().stream()
                        .filter(each -> each.number() == sealed.version())
                        .findFirst()
                        .orElseThrow(() -> Problem.notFound("the key has just been destroyed")));
    }

    private byte[] decrypt(String credential, KeyVersion version, byte[] ciphertext) {
        return use(credential, version.number(), new Decrypt(ciphertext, ascii(ASSOCIATED), false))
                .data();
    }

    private CallResult use(String credential, long version, KeyAction action) {
        return keys.perform(credential, KeyRequest.of(label, version, action), CallTerms.of("", false));
    }

    private String credential() {
        try {
            return BearerToken.in(SmallText.ascii(SmallText.bytes(tokenFile)))
                    .orElseThrow(() -> Fault.PIN_INCORRECT.because(tokenFile + BearerToken.RULE));
        } catch (IOException e) {
            throw Fault.PIN_INCORRECT.because(
                    "cannot read " + tokenFile + ": save the output of `ferrohsm client token` there", e);
        }
    }

    private static byte[] ascii(Object text) {
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }
}
