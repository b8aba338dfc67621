// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.GovernanceOperations.Explanation;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.Decapsulate;
import org.ferrohsm.core.admin.KeyAction.Decrypt;
import org.ferrohsm.core.admin.KeyAction.Derive;
import org.ferrohsm.core.admin.KeyAction.Encrypt;
import org.ferrohsm.core.admin.KeyAction.Rewrap;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.Sign;
import org.ferrohsm.core.admin.KeyAction.Unwrap;
import org.ferrohsm.core.admin.KeyAction.Verify;
import org.ferrohsm.core.admin.KeyAction.Wrap;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** The uses of a key, and their results after an approval. */
public record OperationRoutes(ServiceOperations service, KeyCalls calls, UploadedCalls uploads) {
    public void addTo(Router router) {
        addWithUploads(
                router,
                Right.SIGN,
                call -> signature(
                        call, Right.SIGN, call.fields("data", "digest", "mu", "algorithm", "format", "version", "id")));
        addWithUploads(
                router,
                Right.VERIFY,
                call -> signature(
                        call,
                        Right.VERIFY,
                        call.fields("data", "digest", "mu", "algorithm", "format", "version", "id", "signature")));
        addWithUploads(router, Right.ENCRYPT, this::encrypt);
        addWithUploads(router, Right.DECRYPT, call -> open(call, Right.DECRYPT));
        router.add("POST", "/api/v1/keys/{label}/rewrap", call -> open(call, Right.REWRAP));
        router.add("POST", "/api/v1/keys/{label}/wrap", this::wrap);
        router.add("POST", "/api/v1/keys/{label}/unwrap", this::unwrap);
        router.add("POST", "/api/v1/keys/{label}/derive", call -> secret(call, "publicKey", Derive::new));
        router.add("POST", "/api/v1/keys/{label}/decapsulate", call -> secret(call, "ciphertext", Decapsulate::new));
        router.add("POST", "/api/v1/policy/explain", this::explain);
        router.add("GET", "/api/v1/results/{id}", calls::result);
    }

    private void addWithUploads(Router router, Right operation, Function<Exchange, Reply> withJson) {
        router.add("POST", "/api/v1/keys/{label}/" + operation, call -> {
            if (call.hasType(Uploads.TYPE)) {
                Optional<UUID> id = VersionIds.inQuery(call);
                return calls.answer(call, uploads.read(call, operation), id);
            }
            UploadedCalls.refuseOptions(call);
            return withJson.apply(call);
        });
    }

    private Reply signature(Exchange call, Right operation, Fields body) {
        List<String> given = Stream.of("data", "digest", Scheme.MU)
                .filter(name -> body.get(name).isPresent())
                .toList();
        if (given.size() != 1) {
            throw Problem.invalid("send either \"data\" or \"digest\", or for ML-DSA \"mu\"");
        }
        String field = given.get(0);
        Scheme scheme = Scheme.of(
                        body.optionalText("algorithm").orElse(""),
                        !field.equals("data"),
                        body.choice("format", "der", "raw").equals("der"))
                .with(field.equals(Scheme.MU) ? Scheme.MU : "", Optional.empty());
        byte[] data = body.bytes(field);
        return answer(
                call,
                body,
                operation == Right.VERIFY ? new Verify(data, body.bytes("signature"), scheme) : new Sign(data, scheme));
    }

    private Reply encrypt(Exchange call) {
        Fields body = call.fields("plaintext", "associatedData", "id");
        return answer(call, body, new Encrypt(body.bytes("plaintext"), body.bytesOrEmpty("associatedData"), false));
    }

    private Reply open(Exchange call, Right operation) {
        Fields body = call.fields("ciphertext", "associatedData", "id");
        Versioned ciphertext = Versioned.read(body, "ciphertext");
        byte[] associated = body.bytesOrEmpty("associatedData");
        KeyAction action = operation == Right.REWRAP
                ? new Rewrap(ciphertext.bytes(), associated, 0, false)
                : new Decrypt(ciphertext.bytes(), associated, false);
        return calls.answer(
                call, KeyRequest.of(call.label(), ciphertext.version(), action), VersionIds.inBody(call, body));
    }

    private Reply secret(Exchange call, String input, Function<byte[], KeyAction> action) {
        Fields body = call.fields(input, "version", "id");
        return answer(call, body, action.apply(body.bytes(input)));
    }

    private Reply wrap(Exchange call) {
        Fields body = call.fields("key", "algorithm", "id");
        return answer(call, body, new Wrap(body.text("key"), wrapping(body)));
    }

    private Reply unwrap(Exchange call) {
        Fields body = call.fields("wrapped", "label", "type", "algorithm", "usage", "version", "id");
        Optional<KeyUsage> usage =
                body.optionalText("usage").filter(word -> !word.isEmpty()).map(KeyUsage::parse);
        return answer(
                call,
                body,
                new Unwrap(body.bytes("wrapped"), wrapping(body), body.text("label"), body.text("type"), usage));
    }

    private static String wrapping(Fields body) {
        String algorithm = body.optionalText("algorithm").orElse("");
        if (algorithm.chars().anyMatch(Character::isWhitespace)) {
            throw Problem.invalid("\"algorithm\" must be one word");
        }
        return algorithm;
    }

    /** Carries out an action with the version that the body names. */
    private Reply answer(Exchange call, Fields body, KeyAction action) {
        return calls.answer(
                call,
                KeyRequest.of(call.label(), body.number("version").orElse(0L), action),
                VersionIds.inBody(call, body));
    }

    private Reply explain(Exchange call) {
        Fields body = call.fields("key", "operation", "algorithm");
        String operation = body.choice(
                "operation",
                "sign",
                "verify",
                "encrypt",
                "decrypt",
                "wrap",
                "unwrap",
                "derive",
                "decapsulate",
                "rotate",
                "destroy");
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
}
