// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.GovernanceOperations.Explanation;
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
import org.ferrohsm.rest.http.Waits;

/** The operations that a policy can govern, and their results after an approval. {@code url} is the service's own. */
public record OperationRoutes(ServiceOperations service, String url, Waits waits) {
    private static final Pattern WAIT = Pattern.compile("\\bwait=([0-9]{1,9})");
    private static final int LONGEST_WAIT = 60;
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
        router.add("POST", "/api/v1/keys/{label}/wrap", this::wrap);
        router.add("POST", "/api/v1/keys/{label}/unwrap", this::unwrap);
        router.add("POST", "/api/v1/policy/explain", this::explain);
        router.add("DELETE", "/api/v1/keys/{label}", this::destroy);
        router.add(
                "GET",
                "/api/v1/results/{id}",
                call -> reply(await(call, service.result(call.credential(), call.id()))));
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

    private Reply wrap(Exchange call) {
        return perform(
                call,
                KeyCall.of(
                        Right.WRAP,
                        call.variable("label"),
                        0,
                        NOTHING,
                        call.fields("key").text("key").getBytes(StandardCharsets.UTF_8)));
    }

    private Reply unwrap(Exchange call) {
        Fields body = call.fields("wrapped", "label", "type");
        return perform(
                call,
                new KeyCall(
                        Right.UNWRAP,
                        call.variable("label"),
                        0,
                        body.text("type"),
                        body.bytes("wrapped"),
                        body.text("label").getBytes(StandardCharsets.UTF_8),
                        false,
                        false));
    }

    private Reply explain(Exchange call) {
        Fields body = call.fields("key", "operation", "algorithm");
        String operation =
                body.choice("operation", "sign", "verify", "encrypt", "decrypt", "wrap", "unwrap", "destroy");
        Explanation answer = service.explain(
                call.credential(),
                body.text("key"),
                Right.valueOf(operation.toUpperCase(Locale.ROOT)),
                body.optionalText("algorithm").orElse(""));
        ObjectNode view = Json.object()
                .put("decision", answer.ruling().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .put("reason", answer.reason());
        answer.quorum().ifPresent(quorum -> view.put("quorum", quorum));
        return Reply.json(view);
    }

    private Reply destroy(Exchange call) {
        long version = call.number("version", 1, Integer.MAX_VALUE)
                .orElseThrow(() -> Problem.invalid("say which version to destroy, such as ?version=1"));
        return perform(call, KeyCall.of(Right.DESTROY, call.variable("label"), version, NOTHING, NOTHING));
    }

    private Reply perform(Exchange call, KeyCall use) {
        return reply(await(call, service.perform(call.credential(), use, true, call.purpose())));
    }

    /** Waits for the approval for as long as the header Prefer says (RFC 7240). */
    private CallResult await(Exchange call, CallResult first) {
        if (first.waiting().isEmpty()) {
            return first;
        }
        Matcher wish = WAIT.matcher(call.header("Prefer").orElse(""));
        int seconds = wish.find() && waits.admit(call) ? Math.min(LONGEST_WAIT, Integer.parseInt(wish.group(1))) : 0;
        CallResult result = first;
        for (int second = 0; second < seconds && result.waiting().isPresent() && waits.pause(); second++) {
            result = service.result(call.credential(), result.waiting().get().call());
        }
        return result;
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
            case WRAP -> Reply.json(view.put("wrapped", result.data()));
            default -> Reply.empty(204);
        };
    }
}
