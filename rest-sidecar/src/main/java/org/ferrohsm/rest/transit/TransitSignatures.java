// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.Sign;
import org.ferrohsm.core.admin.KeyAction.Verify;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Jwk;
import org.ferrohsm.rest.api.KeyCalls;
import org.ferrohsm.rest.api.Versioned;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Router;

/** Signatures and HMACs. */
public record TransitSignatures(ServiceOperations service, KeyCalls calls) {
    private static final String FIELDS =
            "input context hash_algorithm algorithm signature_algorithm marshaling_algorithm salt_length prehashed batch_input";

    /** One request. It reads its key at most once for each context, because that answer lists all versions. */
    private record Request(VaultCall call, Map<String, KeyView> keys) {
        boolean isBatch() {
            return Batch.isIn(call);
        }
    }

    public void addTo(Router router) {
        for (String path : List.of("/{name}", "/{name}/{hash}")) {
            add(router, "sign" + path, "key_version " + FIELDS, Batch.SIGN, this::sign);
            add(
                    router,
                    "hmac" + path,
                    "input key_version algorithm hash_algorithm batch_input",
                    Batch.VERIFY,
                    this::hmac);
            add(router, "verify" + path, "signature hmac " + FIELDS, Batch.VERIFY, this::verify);
        }
    }

    private void add(
            Router router,
            String path,
            String fields,
            Batch batch,
            BiFunction<Request, VaultCall, ObjectNode> operation) {
        Vault.write(router, "/v1/{mount}/" + path, fields, call -> {
            Request request = new Request(call, new HashMap<>());
            // A mistake beside a batch is the call's, and not each element's.
            hash(request, call);
            salt(call, false);
            isJws(call);
            return batch.answer(service, call, each -> operation.apply(request, each));
        });
    }

    private ObjectNode sign(Request request, VaultCall item) {
        CallResult result =
                perform(request, item, Right.SIGN, false, new Versioned(item.number("key_version"), new byte[0]));
        ObjectNode data = Json.object()
                .put("key_version", result.version())
                .put(
                        "signature",
                        isJws(item)
                                ? "vault:v" + result.version() + ":" + Jwk.base64(result.data())
                                : Versioned.write("vault", result));
        if (item.text("context").isPresent() && result.algorithm().equals("EdDSA")) {
            KeyView key = key(request, item, result.version());
            if (key.details().derivation() != Derivation.NONE) {
                data.put(request.isBatch() ? "publickey" : "public_key", key.publicKey(key.version(result.version())));
            }
        }
        return data;
    }

    private ObjectNode hmac(Request request, VaultCall item) {
        CallResult result =
                perform(request, item, Right.SIGN, true, new Versioned(item.number("key_version"), new byte[0]));
        ObjectNode data =
                Json.object().put("hmac", Versioned.write("vault", result)).put("key_version", result.version());
        return request.isBatch() ? data.put("valid", false) : data;
    }

    private ObjectNode verify(Request request, VaultCall item) {
        boolean isHmac = item.text("signature").isEmpty() && item.text("hmac").isPresent();
        Versioned signature = Versioned.read(item.body(), isHmac ? "hmac" : "signature");
        return Json.object()
                .put(
                        "valid",
                        perform(request, item, Right.VERIFY, isHmac, signature).data()[0] == 1);
    }

    private CallResult perform(Request request, VaultCall item, Right operation, boolean isHmac, Versioned signature) {
        String hash = hash(request, item);
        boolean pss =
                item.body().choice("signature_algorithm", "pss", "pkcs1v15").equals("pss");
        boolean prehashed = !isHmac && item.body().flag("prehashed");
        if (hash.equals(Scheme.NO_HASH) && (pss || !prehashed)) {
            throw Problem.invalid("the hash none needs \"prehashed\", and the \"signature_algorithm\" pkcs1v15");
        }
        if (hash.equals(Scheme.MU) && !prehashed) {
            throw Problem.invalid("the hash mldsa-mu needs \"prehashed\", and an ML-DSA key");
        }
        Scheme scheme = Scheme.of(
                        isHmac ? "HS256" : pss ? "ES256 PS256 EdDSA ML-DSA" : "ES256 RS256 EdDSA ML-DSA",
                        prehashed,
                        !isJws(item))
                .with(hash, salt(item, operation == Right.VERIFY));
        byte[] input = item.body().bytes("input");
        KeyAction action =
                operation == Right.SIGN ? new Sign(input, scheme) : new Verify(input, signature.bytes(), scheme);
        KeyRequest use = KeyRequest.of(item.name(), signature.version(), action)
                .withContext(item.body().bytesOrEmpty("context"));
        try {
            return calls.performNow(item.exchange(), use, !request.isBatch());
        } catch (HsmException e) {
            if (Problem.of(e).status() == 422
                    && isHmac != key(request, request.call, 0).type().equals("hmac")) {
                throw Problem.invalid("HMACs need a key of type hmac, and signatures a key pair");
            }
            throw e;
        }
    }

    /** The key for an element's context. It is read again if it has since got {@code version}. */
    private KeyView key(Request request, VaultCall item, long version) {
        String context = item.text("context").orElse("");
        KeyView key = request.keys.get(context);
        if (key == null || key.newest() < version) {
            key = new KeyView(service.keyDetails(
                    item.credential(), item.name(), item.body().bytesOrEmpty("context")));
            request.keys.clear();
            request.keys.put(context, key);
        }
        return key;
    }

    private String hash(Request request, VaultCall item) {
        String name = Optional.of(item.exchange().variable("hash"))
                .filter(text -> !text.isEmpty())
                .or(() -> item.text("hash_algorithm"))
                .or(() -> item.text("algorithm"))
                .orElse("sha2-256");
        if (name.equals("none")) {
            return key(request, request.call, 0).isPure() ? "" : Scheme.NO_HASH;
        }
        if (name.equals("mldsa-mu")) {
            return Scheme.MU;
        }
        return name.equals("sha1")
                ? "SHA-1"
                : TransitTools.digestName(name)
                        .orElseThrow(() ->
                                Problem.invalid("the hash must be none, mldsa-mu, sha1, or " + TransitTools.HASHES));
    }

    /** 0 and -1 are Go's numbers for the two words. */
    private static Optional<Long> salt(VaultCall item, boolean autoIfUnset) {
        String salt = item.body()
                .get("salt_length")
                .map(value -> value.isValueNode() ? value.asText() : "?")
                .orElse("")
                .toLowerCase(Locale.ROOT);
        if (!salt.matches("|auto|hash|-1|0|[1-9][0-9]{0,3}")) {
            throw Problem.invalid("\"salt_length\" must be auto, hash, or a number of bytes");
        }
        return switch (salt) {
            case "" -> autoIfUnset ? Optional.of(Scheme.AUTO_SALT) : Optional.empty();
            case "auto", "0" -> Optional.of(Scheme.AUTO_SALT);
            case "hash", "-1" -> Optional.empty();
            default -> Optional.of(Long.parseLong(salt));
        };
    }

    private static boolean isJws(VaultCall item) {
        return item.body().choice("marshaling_algorithm", "asn1", "jws").equals("jws");
    }
}
