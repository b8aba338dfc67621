// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.remote.FlatJson;
import org.ferrohsm.core.remote.RequestSigner;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.Setting;
import org.ferrohsm.core.text.SmallText;

/** A symmetric key in AWS KMS. */
final class AwsProvider implements SealProvider {
    private final SealConfig config;
    private final KmsClient client;
    private final Clock clock;
    private final String arn;
    private final String region;
    private final String address;

    AwsProvider(SealConfig config, KmsClient client, Clock clock) {
        config.allowOnly("key", "credentials-file", "profile", "address", "ca-file");
        this.config = config;
        this.client = client;
        this.clock = clock;
        arn = config.matching(
                "key",
                "arn:aws[a-z-]*:kms:[a-z0-9-]+:\\d+:key/[\\w-]+",
                "arn:aws:kms:REGION:ACCOUNT:key/ID; an alias could later point to another key");
        region = arn.split(":", -1)[3];
        address = config.url(
                        "address", "https://kms." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : ""))
                + "/";
    }

    @Override
    public String location() {
        return arn + (config.has("address") ? " at " + address : "");
    }

    @Override
    public byte[] wrap(SecretBytes key, String context) {
        return call("Encrypt", "Plaintext", key.use(KmsClient::base64), context).bytes("/CiphertextBlob");
    }

    @Override
    public SecretBytes unwrap(byte[] wrapped, String context) {
        return SecretBytes.adopt(call("Decrypt", "CiphertextBlob", KmsClient.base64(wrapped), context)
                .bytes("/Plaintext"));
    }

    private KmsClient.Reply call(String action, String field, String value, String context) {
        Map<String, String> profile = profile();
        String id = profile.get("aws_access_key_id");
        String secret = profile.get("aws_secret_access_key");
        if (id == null || secret == null) {
            throw Fault.ARGUMENTS_BAD.because(config.path("credentials-file")
                    + " must have aws_access_key_id and aws_secret_access_key under " + section());
        }
        SortedMap<String, String> headers = new TreeMap<>();
        headers.put("content-type", "application/x-amz-json-1.1");
        headers.put("x-amz-target", "TrentService." + action);
        if (profile.containsKey("aws_session_token")) {
            headers.put("x-amz-security-token", profile.get("aws_session_token"));
        }
        byte[] body = FlatJson.write(
                Map.of("KeyId", arn, field, value, "EncryptionContext", Map.of("ferrohsm-seal", context)));
        try (SecretBytes signingKey = SecretBytes.adopt(("AWS4" + secret).getBytes(StandardCharsets.UTF_8))) {
            Map<String, String> signed = new HashMap<>(new RequestSigner(id, signingKey, region, "kms")
                    .sign("POST", URI.create(address), headers, body, clock.instant()));
            // The client sends this one itself.
            signed.remove("host");
            return client.post(address, signed, body);
        }
    }

    /** One section of a file in the format of ~/.aws/credentials. */
    private Map<String, String> profile() {
        Map<String, String> values = new HashMap<>();
        SmallText.clean(config.content("credentials-file"), config.text("credentials-file"))
                .lines()
                .map(String::strip)
                .dropWhile(line -> !line.equals(section()))
                .skip(1)
                .takeWhile(line -> !line.startsWith("["))
                .map(Setting::of)
                .forEach(setting -> values.put(setting.key(), setting.value()));
        return values;
    }

    private String section() {
        return "[" + config.text("profile", "default") + "]";
    }
}
