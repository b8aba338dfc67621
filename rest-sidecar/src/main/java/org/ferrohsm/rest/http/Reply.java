// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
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

    private static final HttpField NO_STORE = new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-store");
    private static final HttpField NO_SNIFFING = new PreEncodedHttpField("X-Content-Type-Options", "nosniff");
    private static final HttpField JSON_TYPE = new PreEncodedHttpField(HttpHeader.CONTENT_TYPE, "application/json");

    private final HttpFields.Mutable headers = HttpFields.build(4).add(NO_STORE).add(NO_SNIFFING);
    private final byte[] body;
    private Map<String, String> trailers = Map.of();
    private int status = 200;
    private @Nullable Producer producer;

    private Reply(byte[] body) {
        this.body = body;
    }

    public static Reply of(String type, byte[] body) {
        return new Reply(body).header("Content-Type", type);
    }

    public static Reply text(String type, String body) {
        return of(type, body.getBytes(StandardCharsets.UTF_8));
    }

    public static Reply json(JsonNode body) {
        Reply reply = new Reply(Json.bytes(body));
        reply.headers.add(JSON_TYPE);
        return reply;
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
        for (HttpField header : headers) {
            response.getHeaders().put(header);
        }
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
