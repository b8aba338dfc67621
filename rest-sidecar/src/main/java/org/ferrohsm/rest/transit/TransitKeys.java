// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.transit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.admin.ServiceOperations.KeyFilter;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;
import org.ferrohsm.core.admin.ServiceOperations.KeyPage;
import org.ferrohsm.core.admin.ServiceOperations.KeyVersion;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.rest.api.OperationRoutes;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.tls.Pem;

/** Transit's key management. The credential selects the token, so the mount can have any name. */
public record TransitKeys(ServiceOperations service, String url) {
    private static final int PAGE = 1000;
    private static final long BYTES_PER_NAME = 200;
    private static final int ED25519_BYTES = 32;
    private static final Map<String, String> TYPES = Map.of(
            "aes256-gcm96",
            "aes:256",
            "aes128-gcm96",
            "aes:128",
            "ecdsa-p256",
            "ec:P-256",
            "ecdsa-p384",
            "ec:P-384",
            "ecdsa-p521",
            "ec:P-521",
            "ed25519",
            "ed25519",
            "rsa-2048",
            "rsa:2048",
            "rsa-3072",
            "rsa:3072",
            "rsa-4096",
            "rsa:4096",
            "hmac",
            "hmac:");

    public void addTo(Router router) {
        for (String method : List.of("LIST", "GET")) {
            Vault.route(router, method, "/v1/{mount}/keys", this::list);
            Vault.route(router, method, "/v1/{mount}/keys/", this::list);
        }
        Vault.route(router, "GET", "/v1/{mount}/keys/{name}", call -> view(call, read(call)));
        Vault.write(router, "/v1/{mount}/keys/{name}", this::create);
        Vault.write(router, "/v1/{mount}/keys/{name}/rotate", (call, body) -> rotate(call));

        Stream.of("restore", "restore/{name}")
                .forEach(path -> Vault.write(
                        router,
                        "/v1/{mount}/" + path,
                        (call, body) -> refuse("FerroHSM cannot read Vault's backups: use `ferrohsm import`")));
        Stream.of("export/{type}/{name}", "export/{type}/{name}/{version}", "backup/{name}")
                .forEach(path -> Vault.route(
                        router,
                        "GET",
                        "/v1/{mount}/" + path,
                        call -> refuse("keys never leave FerroHSM: use `ferrohsm backup`")));
    }

    private static Reply refuse(String why) {
        throw new Problem(403, "forbidden", why);
    }

    private KeyInfo read(Exchange call) {
        return service.key(call.credential(), call.variable("name"));
    }

    private Reply rotate(Exchange call) {
        CallResult result = OperationRoutes.requireDone(
                service.perform(
                        call.credential(),
                        KeyCall.change(Right.ROTATE, call.variable("name"), KeyCall.ADD),
                        true,
                        call.purpose()),
                url);
        return OperationRoutes.withEffects(view(call, read(call)), result);
    }

    /** One more than the highest version that will never encrypt again, or 0. A compromised newest one has no successor yet. */
    static long minEncryptionVersion(KeyInfo key) {
        long newest = key.versions().get(key.versions().size() - 1).number();
        return key.versions().stream()
                .filter(each -> each.state().equals("retired")
                        || (each.state().equals("compromised") && each.number() < newest))
                .mapToLong(each -> each.number() + 1)
                .max()
                .orElse(0);
    }

    private Reply list(Exchange call) {
        Set<String> names = new TreeSet<>();
        Optional<Long> next = Optional.of(0L);
        while (next.isPresent()) {
            KeyPage page = service.keys(call.credential(), new KeyFilter("", "", "", ""), next.get(), PAGE);
            call.hold(BYTES_PER_NAME * page.keys().size());
            page.keys().forEach(key -> names.add(key.label()));
            next = page.next();
        }
        return Vault.data(Json.object().set("keys", Json.texts(names)));
    }

    private Reply create(Exchange call, Fields body) {
        String type = TYPES.get(body.optionalText("type").orElse("aes256-gcm96"));
        if (type == null) {
            throw Problem.invalid("\"type\" must be one of " + String.join(", ", new TreeSet<>(TYPES.keySet())));
        }
        if (type.equals("hmac:")) {
            type += Byte.SIZE * body.number("key_size").filter(size -> size > 0).orElse(32L);
        }
        boolean both = type.startsWith("rsa");
        try {
            return view(
                    call,
                    service.createKey(
                            call.credential(), call.variable("name"), type, both, both, List.of(), Conditions.NONE));
        } catch (HsmException e) {
            // Vault clients create their key at every start.
            if (e.fault() == Fault.OPERATION_ACTIVE && read(call).type().equals(type)) {
                return view(call, read(call));
            }
            throw e;
        }
    }

    private Reply view(Exchange call, KeyInfo key) {
        String type = TYPES.entrySet().stream()
                .filter(each -> key.type().startsWith(each.getValue()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(key.type());
        List<KeyVersion> versions = key.versions();
        ObjectNode view = Json.object()
                .put("name", key.label())
                .put("type", type)
                .put("deletion_allowed", service.deletionAllowed(call.credential(), key.label()))
                .put("min_encryption_version", minEncryptionVersion(key))
                .put("latest_version", versions.get(versions.size() - 1).number())
                .put("min_decryption_version", versions.get(0).number())
                .put("supports_signing", key.signs() && !type.equals("hmac"))
                .put("supports_encryption", key.decrypts())
                .put("supports_decryption", key.decrypts());
        Stream.of("min_available_version", "auto_rotate_period").forEach(name -> view.put(name, 0));
        Stream.of("supports_derivation", "derived", "exportable", "allow_plaintext_backup")
                .forEach(name -> view.put(name, false));
        ObjectNode keys = view.putObject("keys");
        for (KeyVersion version : versions) {
            String number = Long.toString(version.number());
            long created = version.created().orElse(0L);
            if (version.publicKey().length == 0) {
                keys.put(number, TimeUnit.MILLISECONDS.toSeconds(created));
            } else {
                keys.putObject(number)
                        .put("name", type.replace("ecdsa-p", "P-"))
                        .put("creation_time", Json.time(created))
                        .put("public_key", publicKey(type, version.publicKey()));
            }
        }
        return Vault.data(view);
    }

    private static String publicKey(String type, byte[] info) {
        return type.equals("ed25519")
                ? Base64.getEncoder().encodeToString(Arrays.copyOfRange(info, info.length - ED25519_BYTES, info.length))
                : Pem.write("PUBLIC KEY", info);
    }
}
