// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.http.HttpSender;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.http.WebDocument;

/**
 * The keys that sign the tokens of service accounts.
 *
 * @param failure why the keys from outside the API server are missing, if they are
 */
record AccountKeys(byte[] keySet, Optional<String> failure) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * The API server's, and those at {@code jwks.url}. The issuer is asked only if the API server lacks the key of this pod's own
     * token, as on EKS: elsewhere, its address may be a name that the cluster's owner does not hold.
     */
    static AccountKeys fetch(Cluster cluster, Plan.Platform platform, Proxies proxies) {
        byte[] own = cluster.keySet();
        if (platform.jwksUrl().isEmpty() && has(own, cluster.signingKey())) {
            return new AccountKeys(own, Optional.empty());
        }
        try {
            HttpSender sender = WebDocument.sender(platform.jwksCa(), proxies);
            String url = platform.jwksUrl().isEmpty() ? discover(sender, cluster.issuer()) : platform.jwksUrl();
            JsonNode more = download(sender, url).path("keys");
            if (!more.isArray()) {
                throw new IOException(url + " is not a key set");
            }
            ObjectNode all = JSON.createObjectNode();
            Stream.concat(keys(own), more.valueStream()).distinct().forEach(all.putArray("keys")::add);
            return new AccountKeys(all.toString().getBytes(UTF_8), Optional.empty());
        } catch (IOException e) {
            return new AccountKeys(own, Optional.of(String.valueOf(e.getMessage())));
        }
    }

    private static String discover(HttpSender sender, String issuer) throws IOException {
        JsonNode document = download(sender, WebDocument.discoveryOf(issuer));
        String url = document.path("jwks_uri").asText();
        if (!document.path("issuer").asText().equals(issuer)
                || (issuer.startsWith("https:") && !url.startsWith("https:"))) {
            throw new IOException(issuer + " names another issuer, or a key set without TLS");
        }
        return url;
    }

    private static JsonNode download(HttpSender sender, String url) throws IOException {
        try {
            return JSON.readTree(WebDocument.fetchWithoutAdvice(sender, url).text());
        } catch (JsonProcessingException e) {
            throw new IOException(url + " has not answered with JSON", e);
        }
    }

    /** Kubernetes derives a key's id from the key. The service tries every key for a token without one. */
    static boolean has(byte[] keySet, String id) {
        return keys(keySet)
                .anyMatch(key -> id.isEmpty() || key.path("kid").asText().equals(id));
    }

    private static Stream<JsonNode> keys(byte[] keySet) {
        try {
            return JSON.readTree(keySet).path("keys").valueStream();
        } catch (IOException e) {
            throw new CliException(ExitCode.DAMAGED, "the cluster's key set is not JSON");
        }
    }

    /** Why no service account could sign in with these keys; empty if the pod's own could. */
    Optional<String> problem(Cluster cluster) {
        String id = cluster.signingKey();
        return has(keySet, id)
                ? Optional.empty()
                : Optional.of(
                        "service accounts cannot sign in, because the cluster signs their tokens with the unknown key "
                                + id + failure.map(why -> " (" + why + ")").orElse("")
                                + ": let the pods reach the issuer's key set, or set jwks.url and jwks.ca");
    }
}
