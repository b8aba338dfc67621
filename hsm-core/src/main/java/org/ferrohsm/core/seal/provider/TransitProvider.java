// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.secret.SecretBytes;

/** The transit engine of OpenBao, Vault or another FerroHSM. */
final class TransitProvider implements SealProvider {
    private static final String NAME = "\\w[\\w.-]*";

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
    private void renewToken() {
        try {
            client.post(api + "auth/token/renew-self", headers, Map.of());
        } catch (HsmException e) {
            // Many tokens cannot be renewed. If this one expires, the next check says so.
        }
    }
}
