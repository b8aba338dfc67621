// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.admin.ServiceOperations.Waiting;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** The operations that a policy can govern, and their results after an approval. {@code url} is the service's own. */
public record OperationRoutes(ServiceOperations service, String url) {
    private static final byte[] NOTHING = new byte[0];

    public void addTo(Router router) {
        router.add(
                "POST",
                "/api/v1/keys/{label}/sign",
                call -> signature(call, Right.SIGN, call.fields("data", "digest", "algorithm", "format", "version")));
        router.add(
                "POST",
                "/api/v1/keys/{label}/verify",
                call -> signature(
                        call,
                        Right.VERIFY,
                        call.fields("data", "digest", "algorithm", "format", "version", "signature")));
        router.add("POST", "/api/v1/keys/{label}/encrypt", this::encrypt);
        router.add("POST", "/api/v1/keys/{label}/decrypt", call -> open(call, Right.DECRYPT));
        router.add("POST", "/api/v1/keys/{label}/rewrap", call -> open(call, Right.REWRAP));
        router.add("DELETE", "/api/v1/keys/{label}", this::destroy);
        router.add("GET", "/api/v1/results/{id}", call -> reply(service.result(call.credential(), call.id())));
    }

    /** Where people decide a request. */
    public static String page(String url, Waiting waiting) {
        return url + "/#/requests/" + waiting.request();
    }

    private Reply signature(Exchange call, Right operation, Fields body) {
        boolean prehashed = body.get("digest").isPresent();
        if (prehashed == body.get("data").isPresent()) {
            throw Problem.invalid("send either \"data\" or \"digest\"");
        }
        return perform(
                call,
                new KeyCall(
                        operation,
                        call.variable("label"),
                        body.number("version").orElse(0L),
                        body.optionalText("algorithm").orElse(""),
                        body.bytes(prehashed ? "digest" : "data"),
                        operation == Right.VERIFY ? body.bytes("signature") : NOTHING,
                        prehashed,
                        body.choice("format", "der", "raw").equals("der")));
    }

    private Reply encrypt(Exchange call) {
        Fields body = call.fields("plaintext", "associatedData");
        return perform(
                call,
                KeyCall.of(
                        Right.ENCRYPT,
                        call.variable("label"),
                        0,
                        body.bytes("plaintext"),
                        body.bytesOrEmpty("associatedData")));
    }

    private Reply open(Exchange call, Right operation) {
        Fields body = call.fields("ciphertext", "associatedData");
        Versioned ciphertext = Versioned.read(body, "ciphertext");
        return perform(
                call,
                KeyCall.of(
                        operation,
                        call.variable("label"),
                        ciphertext.version(),
                        ciphertext.bytes(),
                        body.bytesOrEmpty("associatedData")));
    }

    private Reply destroy(Exchange call) {
        long version = call.number("version", 1, Integer.MAX_VALUE)
                .orElseThrow(() -> Problem.invalid("say which version to destroy, such as ?version=1"));
        return perform(call, KeyCall.of(Right.DESTROY, call.variable("label"), version, NOTHING, NOTHING));
    }

    private Reply perform(Exchange call, KeyCall use) {
        return reply(service.perform(call.credential(), use, true, call.purpose()));
    }

    private Reply reply(CallResult result) {
        if (result.waiting().isPresent()) {
            Waiting waiting = result.waiting().get();
            String location = "/api/v1/results/" + waiting.call();
            return Reply.json(Json.object()
                            .put("request", waiting.request().toString())
                            .put("result", location)
                            .put("page", page(url, waiting)))
                    .status(202)
                    .header("Location", location)
                    .header("Retry-After", "5");
        }
        ObjectNode view = Json.object().put("version", result.version()).put("algorithm", result.algorithm());
        return switch (result.operation()) {
            case SIGN -> Reply.json(view.put("signature", result.data()));
            case VERIFY -> Reply.json(view.put("valid", result.data()[0] == 1));
            case ENCRYPT -> Reply.json(view.put("ciphertext", Versioned.write("fhsm", result)));
            case DECRYPT -> Reply.json(view.put("plaintext", result.data()));
            default -> Reply.empty(204);
        };
    }
}
