// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/** An HTTP client with one API token. A path without a leading slash is below /api/v1. */
public record Web(String url, String token) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final int WAITING = 202;

    public static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** The bytes of base64, after a prefix such as {@code vault:v1:}. */
    public static byte[] bytes(JsonNode text) {
        return Base64.getDecoder().decode(text.asText().replaceFirst(".*:", ""));
    }

    /** Where the result will be, if the call waits for approval. */
    public static Optional<String> resultOf(Answer answer) {
        return answer.code() == WAITING
                ? Optional.of(answer.json().path("result").asText())
                : Optional.empty();
    }

    public Answer get(String path) {
        return send("GET", path, "");
    }

    /** JSON is written with single quotes. */
    public Answer post(String path, String json) {
        return json("POST", path, json);
    }

    public Answer json(String method, String path, String json) {
        return send(method, path, json.replace('\'', '"'), "Content-Type", "application/json");
    }

    public Answer send(String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(url + (path.startsWith("/") ? "" : "/api/v1/") + path))
                .timeout(Duration.ofMinutes(5))
                .header("Authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response =
                Node.unchecked(() -> HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()));
        int status = response.statusCode();
        return new Answer(status / 100 == 2 && status != WAITING, status, response.body(), response.body());
    }
}
