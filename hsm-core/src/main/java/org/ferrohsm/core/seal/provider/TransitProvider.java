// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.secret.SecretBytes;

/** The transit engine of OpenBao, Vault or another FerroHSM. */
final class TransitProvider implements SealProvider {
    private static final String NAME = "\\w[\\w.-]*";

    /** A token that can be renewed only has to outlast a downtime. One that cannot has to be replaced in time. */
    private static final Duration SHORTEST_PERIOD = Duration.ofDays(1);

    private static final Duration NOTICE = Duration.ofDays(14);

    private final KmsClient client;
    private final String api;
    private final String mount;
    private final String keyName;
    private final Map<String, String> headers = new HashMap<>();

    TransitProvider(SealConfig config, KmsClient client) {
        config.allowOnly("address", "key", "token-file", "mount", "namespace", "ca-file");
        this.client = client;
        api = config.url("address", "") + "/v1/";
        mount = config.has("mount")
                ? config.matching("mount", NAME + "(/" + NAME + "){0,9}", "a path such as transit")
                : "transit";
        keyName = config.matching("key", NAME, "the name of a key");
        headers.put("x-vault-token", config.token("token-file"));
        if (config.has("namespace")) {
            headers.put("x-vault-namespace", config.text("namespace"));
        }
    }

    @Override
    public String location() {
        return api + mount + "/keys/" + keyName;
    }

    @Override
    public byte[] wrap(SecretBytes key, String context) {
        return call("encrypt", "plaintext", key.use(KmsClient::base64), context)
                .text("/data/ciphertext")
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public SecretBytes unwrap(byte[] wrapped, String context) {
        KmsClient.Reply reply = call("decrypt", "ciphertext", new String(wrapped, StandardCharsets.UTF_8), context);
        renewToken();
        return SecretBytes.adopt(reply.bytes("/data/plaintext"));
    }

    private KmsClient.Reply call(String operation, String field, String value, String context) {
        return client.post(
                api + mount + "/" + operation + "/" + keyName,
                headers,
                Map.of(field, value, "associated_data", KmsClient.base64(context.getBytes(StandardCharsets.UTF_8))));
    }

    /** The daemon's regular check thus keeps a periodic token alive. */
    private Optional<KmsClient.Reply> renewToken() {
        try {
            return Optional.of(client.post(api + "auth/token/renew-self", headers, Map.of()));
        } catch (HsmException e) {
            // Many tokens cannot be renewed.
            return Optional.empty();
        }
    }

    /** At its maximum lifetime, a token is still renewed: for a shorter time, and with a warning. */
    @Override
    public List<String> warnings() {
        Optional<KmsClient.Reply> renewed = renewToken();
        Duration left = renewed.map(reply -> seconds(reply, "/auth/lease_duration"))
                .orElseGet(() -> seconds(client.get(api + "auth/token/lookup-self", headers), "/data/ttl"));
        boolean isFinal =
                renewed.map(reply -> reply.values().containsKey("/warnings/0")).orElse(true);
        if (left.isZero() || left.compareTo(isFinal ? NOTICE : SHORTEST_PERIOD) >= 0) {
            return List.of();
        }
        String time = left.toHours() < 2 ? left.toMinutes() + " min" : left.toHours() + " hours";
        return List.of(
                isFinal
                        ? "its token expires in " + time + " and cannot be renewed: replace it"
                        : "its token expires if the daemon is down for " + time + ": use one with a longer period");
    }

    /** Zero stands for a token that does not expire. */
    private static Duration seconds(KmsClient.Reply reply, String pointer) {
        String number = reply.values().getOrDefault(pointer, "");
        return Duration.ofSeconds(number.matches("\\d{1,12}") ? Long.parseLong(number) : 0);
    }
}
