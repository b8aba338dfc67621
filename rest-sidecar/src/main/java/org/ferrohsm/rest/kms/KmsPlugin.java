// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kms;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.admin.ServiceOperations.KeyVersion;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.watch.Log;

/**
 * Encrypts the API server's data keys with one key. The key id is the id of the key's version, so Kubernetes notices a rotation.
 *
 * @param tokenFile has the API token; it is read for every call, so it can be replaced at any time
 */
public record KmsPlugin(ServiceOperations service, String label, Path tokenFile, Log log) {
    private static final String SERVICE = "/v2.KeyManagementService/";

    /** gRPC's codes for HTTP's. */
    private static final Map<Integer, String> CODES =
            Map.of(400, "3", 422, "3", 401, "16", 403, "7", 404, "5", 405, "12", 409, "9", 503, "14");

    private static final String INTERNAL = "13";

    public Reply answer(Exchange call) {
        try {
            return Reply.of("application/grpc", invoke(call.path(), call.body()))
                    .trailers(Map.of("grpc-status", "0"));
        } catch (RuntimeException e) {
            Problem problem = Problem.of(e);
            log.failed(UUID.randomUUID(), e);
            return Reply.of("application/grpc", new byte[0])
                    .header("grpc-status", CODES.getOrDefault(problem.status(), INTERNAL))
                    .header("grpc-message", problem.detail().replaceAll("[^ -~]|%", "?"));
        }
    }

    /** Answers one framed message with another. */
    public byte[] invoke(String method, byte[] frame) {
        GrpcMessage request = GrpcMessage.decode(frame);
        String credential = credential();
        List<KeyVersion> versions = service.key(credential, label).versions();
        KeyVersion newest = versions.get(versions.size() - 1);
        return switch (method) {
            case SERVICE + "Status" -> {
                service.checkReady();
                yield GrpcMessage.encode(ascii("v2"), ascii("ok"), ascii(newest.id()));
            }
            case SERVICE + "Encrypt" -> {
                // The daemon picks the version, because a rotation may just have retired the one that was read.
                CallResult sealed = use(credential, Right.ENCRYPT, 0, request.field(1));
                KeyVersion used = service.key(credential, label).versions().stream()
                        .filter(each -> each.number() == sealed.version())
                        .findFirst()
                        .orElseThrow(() -> Problem.notFound("the key has just been destroyed"));
                yield GrpcMessage.encode(sealed.data(), ascii(used.id()));
            }
            case SERVICE + "Decrypt" -> {
                KeyVersion version = versions.stream()
                        .filter(each -> Arrays.equals(ascii(each.id()), request.field(3)))
                        .findFirst()
                        .orElseThrow(() -> Problem.notFound("the key has no version with that key id"));
                yield GrpcMessage.encode(use(credential, Right.DECRYPT, version.number(), request.field(1))
                        .data());
            }
            default -> throw new Problem(405, "method-not-allowed", "this socket serves KMS v2 only");
        };
    }

    /** The associated data keeps the socket from opening anything else that the key has encrypted. */
    private CallResult use(String credential, Right operation, long version, byte[] data) {
        return service.perform(
                credential, KeyCall.of(operation, label, version, data, ascii("kubernetes-kms-v2")), false, "");
    }

    private String credential() {
        try {
            return Files.readString(tokenFile).strip();
        } catch (IOException e) {
            throw Fault.PIN_INCORRECT.because(
                    "cannot read " + tokenFile + ": save the output of `ferrohsm client token` there", e);
        }
    }

    private static byte[] ascii(Object text) {
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }
}
