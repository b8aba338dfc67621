// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.ferrohsm.core.seal.SealFields;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.secret.SecretBytes;

/** An RSA key in Azure Key Vault or Managed HSM. The ciphertext does not name the key's version, so the seal does. */
final class AzureProvider implements SealProvider {
    private static final String API = "?api-version=7.4";
    private static final String VERSION = "[0-9a-fA-F]{32}";

    private final SealConfig config;
    private final KmsClient client;
    private final String keyUrl;

    AzureProvider(SealConfig config, KmsClient client) {
        config.allowOnly(
                "address",
                "key",
                "tenant",
                "client-id",
                "client-secret-file",
                "federated-token-file",
                "token-file",
                "authority",
                "ca-file");
        this.config = config;
        this.client = client;
        keyUrl = config.url("address", "") + "/keys/" + config.matching("key", "[0-9a-zA-Z-]+", "the name of a key");
    }

    @Override
    public String location() {
        return keyUrl;
    }

    @Override
    public byte[] wrap(SecretBytes key, String context) {
        KmsClient.Reply reply = client.get(keyUrl + API, authorization());
        String id = reply.text("/key/kid");
        String version = id.substring(id.lastIndexOf('/') + 1);
        if (!version.matches(VERSION)) {
            throw reply.invalid("/key/kid");
        }
        return SealFields.join(
                version.getBytes(StandardCharsets.US_ASCII), call(version, "wrapkey", key.use(KmsClient::base64Url)));
    }

    @Override
    public SecretBytes unwrap(byte[] wrapped, String context) {
        ByteBuffer in = ByteBuffer.wrap(wrapped);
        String version = new String(SealFields.take(in), StandardCharsets.US_ASCII);
        if (!version.matches(VERSION)) {
            throw SealFields.damaged();
        }
        return SecretBytes.adopt(call(version, "unwrapkey", KmsClient.base64Url(SealFields.take(in))));
    }

    private byte[] call(String version, String operation, String value) {
        return client.post(
                        keyUrl + "/" + version + "/" + operation + API,
                        authorization(),
                        Map.of("alg", "RSA-OAEP-256", "value", value))
                .bytes("/value");
    }

    private Map<String, String> authorization() {
        String token = config.has("token-file") ? config.token("token-file") : logIn();
        return Map.of("authorization", "Bearer " + token);
    }

    /** OAuth's client credentials grant. The scope is the vault's domain, which differs between clouds and products. */
    private String logIn() {
        String host = URI.create(keyUrl).getHost();
        String proof = config.has("federated-token-file")
                ? field("client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer")
                        + field("client_assertion", config.token("federated-token-file"))
                : field("client_secret", config.token("client-secret-file"));
        String form = "grant_type=client_credentials" + field("client_id", config.text("client-id"))
                + field("scope", "https://" + host.substring(host.indexOf('.') + 1) + "/.default") + proof;
        String url = config.url("authority", "https://login.microsoftonline.com") + "/"
                + config.matching("tenant", "\\w[\\w.-]*", "the directory's id") + "/oauth2/v2.0/token";
        return client.post(
                        url,
                        Map.of("content-type", "application/x-www-form-urlencoded"),
                        form.getBytes(StandardCharsets.UTF_8))
                .text("/access_token");
    }

    private static String field(String name, String value) {
        return "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
