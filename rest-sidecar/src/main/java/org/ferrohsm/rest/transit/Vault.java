// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** The conventions that all Vault routes share. */
public final class Vault {
    /** Features that FerroHSM lacks. Ignoring one would leave data less protected than the caller thinks. */
    private static final List<String> UNSUPPORTED = List.of(
            "context",
            "nonce",
            "iv",
            "derived",
            "convergent_encryption",
            "exportable",
            "allow_plaintext_backup",
            "auto_rotate_period",
            "managed_key_name",
            "managed_key_id",
            "signature_context",
            "cmac",
            "parameter_set",
            "hybrid_key_type_ec",
            "hybrid_key_type_pqc",
            "partial_failure_response_code");

    private static final Set<String> UNSET = Set.of("", "false", "0", "0s");

    private Vault() {}

    /** Whether a request expects Vault's form of errors. */
    public static boolean serves(Exchange call) {
        return call.path().startsWith("/v1/");
    }

    public static Reply error(Problem problem) {
        Reply reply = Reply.json(Json.object().set("errors", Json.texts(List.of(problem.detail()))))
                .status(status(problem));
        return problem.status() == 429 ? reply.header("Retry-After", "1") : reply;
    }

    static int status(Problem problem) {
        return switch (problem.status()) {
            case 401 -> 403;
            case 422 -> 400;
            default -> problem.status();
        };
    }

    static void route(Router router, String method, String path, Function<Exchange, Reply> handler) {
        router.add(method, path, checkingHeaders(handler));
    }

    static Function<Exchange, Reply> checkingHeaders(Function<Exchange, Reply> handler) {
        return call -> {
            for (String header : List.of("X-Vault-Wrap-TTL", "X-Vault-Namespace")) {
                if (!call.header(header).orElse("").isEmpty()) {
                    throw Problem.invalid("FerroHSM does not support " + header);
                }
            }
            return handler.apply(call);
        };
    }

    /** Adds a route that takes a body. POST and PUT are the same, and the content type is ignored. */
    static void write(Router router, String path, BiFunction<Exchange, Fields, Reply> handler) {
        for (String method : List.of("POST", "PUT")) {
            route(router, method, path, call -> handler.apply(call, parse(call.body())));
        }
    }

    static Fields parse(byte[] bytes) {
        JsonNode body = Json.parse(bytes);
        return fields(body.isMissingNode() || body.isNull() ? Json.object() : body);
    }

    static Fields fields(JsonNode object) {
        Fields fields = new Fields(object, true);
        for (String name : UNSUPPORTED) {
            // A context or a nonce is data, in which "false" and "0" mean something.
            Set<String> unset = name.endsWith("context") || name.equals("nonce") ? Set.of("") : UNSET;
            if (fields.get(name)
                    .filter(value -> value.isContainerNode() || !unset.contains(value.asText()))
                    .isPresent()) {
                throw Problem.invalid("FerroHSM does not support \"" + name + "\"");
            }
        }
        Stream.of("padding_scheme", "encrypt_padding_scheme", "decrypt_padding_scheme")
                .forEach(name -> fields.choice(name, "oaep"));
        return fields;
    }

    static Reply data(JsonNode data) {
        return Reply.json(envelope().set("data", data));
    }

    static ObjectNode envelope() {
        return Json.object()
                .put("request_id", UUID.randomUUID().toString())
                .put("lease_id", "")
                .put("renewable", false)
                .put("lease_duration", 0)
                .putNull("wrap_info")
                .putNull("warnings")
                .putNull("auth")
                .putNull("data");
    }
}
