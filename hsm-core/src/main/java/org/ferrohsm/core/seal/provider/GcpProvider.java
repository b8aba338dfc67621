// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.util.Base64;
import java.util.Map;
import java.util.zip.CRC32C;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.remote.FlatJson;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;

/** A symmetric key in Google Cloud KMS. */
final class GcpProvider implements SealProvider {
    private static final String SERVICE = "https://cloudkms.googleapis.com/";
    private static final long TOKEN_SECONDS = 3600;

    private final SealConfig config;
    private final KmsClient client;
    private final Engines engines;
    private final Clock clock;
    private final String keyUrl;

    GcpProvider(SealConfig config, KmsClient client, Engines engines, Clock clock) {
        config.allowOnly("key", "credentials-file", "token-file", "address", "ca-file");
        this.config = config;
        this.client = client;
        this.engines = engines;
        this.clock = clock;
        keyUrl = config.url("address", SERVICE) + "/v1/"
                + config.matching(
                        "key",
                        "projects/[\\w.:-]+/locations/[\\w-]+/keyRings/[\\w-]+/cryptoKeys/[\\w-]+",
                        "projects/PROJECT/locations/LOCATION/keyRings/RING/cryptoKeys/KEY");
    }

    @Override
    public String location() {
        return keyUrl;
    }

    @Override
    public byte[] wrap(SecretBytes key, String context) {
        return key.use(bytes -> call("encrypt", "plaintext", bytes, context, "/ciphertext"));
    }

    @Override
    public SecretBytes unwrap(byte[] wrapped, String context) {
        return SecretBytes.adopt(call("decrypt", "ciphertext", wrapped, context, "/plaintext"));
    }

    private byte[] call(String method, String field, byte[] input, String context, String result) {
        byte[] associated = context.getBytes(StandardCharsets.UTF_8);
        String token = config.has("token-file") ? config.token("token-file") : signedToken();
        KmsClient.Reply reply = client.post(
                keyUrl + ":" + method,
                Map.of("authorization", "Bearer " + token),
                Map.of(
                        field,
                        KmsClient.base64(input),
                        field + "Crc32c",
                        checksum(input),
                        "additionalAuthenticatedData",
                        KmsClient.base64(associated),
                        "additionalAuthenticatedDataCrc32c",
                        checksum(associated)));
        byte[] output = reply.bytes(result);
        if (!reply.text(result + "Crc32c").equals(checksum(output))) {
            throw Fault.DEVICE_ERROR.because(
                    "the answer from " + reply.server() + " does not match its checksum: try again");
        }
        return output;
    }

    /** Google's APIs accept a JWT that a service account signs itself, so no token server is involved. */
    private String signedToken() {
        Map<String, String> account = FlatJson.read(config.content("credentials-file"));
        String email = account.getOrDefault("/client_email", "");
        long now = clock.instant().getEpochSecond();
        Map<String, ?> header =
                Map.of("alg", "RS256", "typ", "JWT", "kid", account.getOrDefault("/private_key_id", ""));
        Map<String, ?> claims =
                Map.of("iss", email, "sub", email, "aud", SERVICE, "iat", now, "exp", now + TOKEN_SECONDS);
        String signed = KmsClient.base64Url(FlatJson.write(header)) + "." + KmsClient.base64Url(FlatJson.write(claims));
        try {
            byte[] key = Base64.getMimeDecoder()
                    .decode(account.getOrDefault("/private_key", "").replaceAll("-----[A-Z ]+-----", ""));
            Signature signer = engines.signature("SHA256withRSA");
            signer.initSign(engines.keyFactory("RSA").generatePrivate(new PKCS8EncodedKeySpec(key)));
            signer.update(signed.getBytes(StandardCharsets.UTF_8));
            return signed + "." + KmsClient.base64Url(signer.sign());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw Fault.ARGUMENTS_BAD.because(config.path("credentials-file")
                    + " is not the JSON key of a service account; for other credentials, use token-file");
        }
    }

    private static String checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return Long.toString(crc.getValue());
    }
}
