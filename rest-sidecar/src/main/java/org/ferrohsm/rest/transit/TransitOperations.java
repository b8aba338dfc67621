// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Jwk;
import org.ferrohsm.rest.api.OperationRoutes;
import org.ferrohsm.rest.api.Versioned;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Transit's operations with keys, alone or in batches. */
public record TransitOperations(ServiceOperations service, String url, SecureRandom random) {
    private static final int MAX_BATCH = 1000;
    private static final int MAX_RANDOM = 128 * 1024;

    /** One operation: a request's body, or an element of its batch on top of that body. */
    private record Item(Exchange call, Fields fields, boolean mayAsk, Map<String, String> types) {
        Item(Exchange call, Fields fields, boolean mayAsk) {
            this(call, fields, mayAsk, new HashMap<>());
        }

        /** Asked for once in a batch, because the answer lists all versions. */
        String type(ServiceOperations service) {
            return types.computeIfAbsent(
                    key(), name -> service.key(call.credential(), name).type());
        }

        String key() {
            return call.variable("name");
        }

        long version() {
            return fields.number("key_version").orElse(0L);
        }
    }

    public void addTo(Router router) {
        add(router, "encrypt/{name}", item -> encrypt(item, item.fields.bytes("plaintext")));
        add(
                router,
                "decrypt/{name}",
                item -> Json.object().put("plaintext", open(item, Right.DECRYPT).data()));
        add(router, "rewrap/{name}", this::rewrap);
        for (String path : List.of("/{name}", "/{name}/{hash}")) {
            add(router, "sign" + path, item -> sign(item, "signature"));
            add(router, "hmac" + path, item -> sign(item, "hmac"));
            add(router, "verify" + path, this::verify);
        }
        Vault.write(router, "/v1/{mount}/datakey/plaintext/{name}", (call, body) -> dataKey(call, body, true));
        Vault.write(router, "/v1/{mount}/datakey/wrapped/{name}", (call, body) -> dataKey(call, body, false));
        for (String path : List.of("", "/platform", "/{bytes}", "/platform/{bytes}")) {
            Vault.write(router, "/v1/{mount}/random" + path, this::randomBytes);
        }
    }

    private void add(Router router, String path, Function<Item, ObjectNode> operation) {
        Vault.write(
                router,
                "/v1/{mount}/" + path,
                (call, body) -> body.get("batch_input")
                        .map(items -> batch(call, body, items, operation))
                        .orElseGet(() -> Vault.data(operation.apply(new Item(call, body, true)))));
    }

    private Reply batch(Exchange call, Fields body, JsonNode items, Function<Item, ObjectNode> operation) {
        if (!items.isArray()
                || items.isEmpty()
                || items.size() > MAX_BATCH
                || !items.valueStream().allMatch(JsonNode::isObject)) {
            throw Problem.invalid("\"batch_input\" must be a list of 1 to " + MAX_BATCH + " objects");
        }
        ObjectNode shared = Json.object()
                .<ObjectNode>setAll((ObjectNode) body.object())
                .retain(
                        "key_version",
                        "hash_algorithm",
                        "algorithm",
                        "signature_algorithm",
                        "marshaling_algorithm",
                        "salt_length",
                        "prehashed");
        if (body.bytesOrEmpty("associated_data").length > 0) {
            throw Problem.invalid("in a batch, \"associated_data\" belongs in each element");
        }
        // Malformed elements never reach the daemon, and a revoked credential must not be charged for them.
        service.identify(call.credential());
        ObjectNode data = Json.object();
        ArrayNode results = data.putArray("batch_results");
        Map<String, String> types = new HashMap<>();
        for (JsonNode item : items) {
            ObjectNode result =
                    results.addObject().put("reference", item.path("reference").asText(""));
            try {
                result.setAll(operation.apply(new Item(
                        call,
                        Vault.fields(Json.object().<ObjectNode>setAll(shared).setAll((ObjectNode) item)),
                        false,
                        types)));
            } catch (HsmException | Problem e) {
                // Earlier elements may have spent uses that a policy counts, so their results must not be lost.
                int status = Vault.status(Problem.of(e));
                if (status != 400 && (results.size() == 1 || status >= 500)) {
                    throw e;
                }
                result.put("error", Problem.of(e).detail());
            }
            call.charge(1);
        }
        return Vault.data(data).status(results.findValue("error") == null ? 200 : 400);
    }

    private ObjectNode encrypt(Item item, byte[] plaintext) {
        return versioned(
                "ciphertext",
                perform(
                        item,
                        KeyCall.of(
                                Right.ENCRYPT,
                                item.key(),
                                item.version(),
                                plaintext,
                                item.fields.bytesOrEmpty("associated_data"))));
    }

    private CallResult open(Item item, Right operation) {
        Versioned ciphertext = Versioned.read(item.fields, "ciphertext");
        return perform(
                item,
                KeyCall.of(
                        operation,
                        item.key(),
                        ciphertext.version(),
                        ciphertext.bytes(),
                        item.fields.bytesOrEmpty("associated_data")));
    }

    private ObjectNode rewrap(Item item) {
        if (item.version() != 0) {
            throw Problem.invalid("rewrap always uses the newest version: leave out \"key_version\"");
        }
        return versioned("ciphertext", open(item, Right.REWRAP));
    }

    /** Never asks for approval: a repeated call would be about other bytes. */
    private Reply dataKey(Exchange call, Fields body, boolean show) {
        byte[] key = new byte[Integer.parseInt(body.choice("bits", "256", "128", "512")) / Byte.SIZE];
        random.nextBytes(key);
        ObjectNode data = encrypt(new Item(call, body, false), key);
        Reply reply = Vault.data(show ? data.put("plaintext", key) : data);
        Arrays.fill(key, (byte) 0);
        return reply;
    }

    private ObjectNode sign(Item item, String field) {
        CallResult result = signature(item, Right.SIGN, field, new Versioned(item.version(), new byte[0]));
        ObjectNode data = versioned(field, result);
        return isJws(item) ? data.put(field, "vault:v" + result.version() + ":" + Jwk.base64(result.data())) : data;
    }

    private ObjectNode verify(Item item) {
        String field = item.fields.optionalText("hmac").orElse("").isEmpty() ? "signature" : "hmac";
        return Json.object()
                .put(
                        "valid",
                        signature(item, Right.VERIFY, field, Versioned.read(item.fields, field))
                                        .data()[0]
                                == 1);
    }

    private CallResult signature(Item item, Right operation, String field, Versioned signature) {

        item.fields.choice("salt_length", "auto", "hash");
        String bits = hashBits(item);
        String rsa =
                item.fields.choice("signature_algorithm", "pss", "pkcs1v15").equals("pss") ? "PS" : "RS";
        String algorithm = field.equals("hmac") ? "HS" + bits : "ES" + bits + " " + rsa + bits + " EdDSA";
        try {
            return perform(
                    item,
                    new KeyCall(
                            operation,
                            item.key(),
                            signature.version(),
                            algorithm,
                            item.fields.bytes("input"),
                            signature.bytes(),
                            item.fields.flag("prehashed"),
                            !isJws(item)));
        } catch (HsmException e) {
            if (Problem.of(e).status() == 422
                    && field.equals("hmac") != item.type(service).startsWith("hmac")) {
                throw Problem.invalid("HMACs need a key of type hmac, and signatures a key pair");
            }
            throw e;
        }
    }

    private String hashBits(Item item) {
        String hash = Stream.of(
                        item.call.variable("hash"),
                        item.fields.optionalText("hash_algorithm").orElse(""),
                        item.fields.optionalText("algorithm").orElse(""))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("sha2-256");
        if (!List.of("sha2-256", "sha2-384", "sha2-512").contains(hash)) {
            // Ed25519 has no choice of hash, and Vault ignores whichever is named.
            if (item.type(service).equals("ed25519")) {
                return "512";
            }
            throw Problem.invalid("the hash must be sha2-256, sha2-384 or sha2-512");
        }
        return hash.substring("sha2-".length());
    }

    private static boolean isJws(Item item) {
        return item.fields.choice("marshaling_algorithm", "asn1", "jws").equals("jws");
    }

    private CallResult perform(Item item, KeyCall use) {
        return OperationRoutes.requireDone(
                service.perform(item.call.credential(), use, item.mayAsk, item.call.purpose()), url);
    }

    private Reply randomBytes(Exchange call, Fields body) {
        service.identify(call.credential());
        String count = call.variable("bytes").isEmpty()
                ? body.number("bytes").orElse(32L).toString()
                : call.variable("bytes");
        if (!count.matches("[1-9][0-9]{0,5}") || Integer.parseInt(count) > MAX_RANDOM) {
            throw Problem.invalid("\"bytes\" must be a number from 1 to " + MAX_RANDOM);
        }
        body.choice("source", "platform");
        byte[] bytes = new byte[Integer.parseInt(count)];
        random.nextBytes(bytes);
        return Vault.data(Json.object()
                .put(
                        "random_bytes",
                        body.choice("format", "base64", "hex").equals("hex")
                                ? HexFormat.of().formatHex(bytes)
                                : Base64.getEncoder().encodeToString(bytes)));
    }

    private static ObjectNode versioned(String field, CallResult result) {
        return Json.object().put(field, Versioned.write("vault", result)).put("key_version", result.version());
    }
}
