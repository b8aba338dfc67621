// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** An answer. Unless it says otherwise, nobody may cache it. */
public final class Reply {
    /** Takes the parts of a streamed body, and sends each at once. */
    public interface Sink {
        void send(String text) throws IOException;
    }

    /** Writes a streamed body. If it throws, the connection is aborted, so that the caller cannot take a part for the whole. */
    public interface Producer {
        void writeTo(Sink out) throws IOException;
    }

    private final Map<String, String> headers = new LinkedHashMap<>();
    private final byte[] body;
    private Map<String, String> trailers = Map.of();
    private int status = 200;
    private @Nullable Producer producer;

    private Reply(byte[] body) {
        this.body = body;
        headers.put("Cache-Control", "no-store");
        headers.put("X-Content-Type-Options", "nosniff");
    }

    public static Reply of(String type, byte[] body) {
        return new Reply(body).header("Content-Type", type);
    }

    public static Reply text(String type, String body) {
        return of(type, body.getBytes(StandardCharsets.UTF_8));
    }

    public static Reply json(JsonNode body) {
        return of("application/json", Json.bytes(body));
    }

    public static Reply stream(String type, Producer producer) {
        Reply reply = of(type, new byte[0]);
        reply.producer = producer;
        return reply;
    }

    public static Reply empty(int status) {
        return new Reply(new byte[0]).status(status);
    }

    public Reply status(int code) {
        status = code;
        return this;
    }

    public int status() {
        return status;
    }

    public Reply header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    public Reply trailers(Map<String, String> fields) {
        trailers = fields;
        return this;
    }

    /** Sends all but the last write, which {@link #finish} makes. */
    void begin(Response response) throws IOException {
        response.setStatus(status);
        headers.forEach(response.getHeaders()::put);
        if (!trailers.isEmpty()) {
            HttpFields.Mutable fields = HttpFields.build();
            trailers.forEach(fields::put);
            response.setTrailersSupplier(() -> fields);
        }
        if (producer != null) {
            producer.writeTo(text -> Content.Sink.write(response, false, StandardCharsets.UTF_8.encode(text)));
        }
    }

    void finish(Response response, Callback done) {
        response.write(true, ByteBuffer.wrap(body), done);
    }
}
