// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/** An answer. Unless it says otherwise, nobody may cache it. */
public final class Reply {
    /** Takes the parts of a streamed body, and sends each at once. */
    public interface Sink {
        /** {@code held} is how much memory the part occupies meanwhile. */
        void send(byte[] bytes, long held) throws IOException;

        default void send(byte[] bytes) throws IOException {
            send(bytes, bytes.length);
        }

        default void send(String text) throws IOException {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            send(bytes, (long) text.length() + bytes.length);
        }
    }

    /** Writes a streamed body. If it throws, the connection is aborted, so that the caller cannot take a part for the whole. */
    public interface Producer {
        void writeTo(Sink out) throws IOException;
    }

    private static final int LONGEST_WORDS = 2048;
    private static final HttpField NO_STORE = new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-store");
    private static final HttpField NO_SNIFFING = new PreEncodedHttpField("X-Content-Type-Options", "nosniff");
    private static final HttpField JSON_TYPE = new PreEncodedHttpField(HttpHeader.CONTENT_TYPE, "application/json");

    private final HttpFields.Mutable headers = HttpFields.build(4).add(NO_STORE).add(NO_SNIFFING);
    private final List<byte[]> parts;
    private Map<String, String> trailers = Map.of();
    private int status = 200;
    private boolean constant;
    private @Nullable Producer producer;

    private Reply(List<byte[]> parts) {
        this.parts = parts;
    }

    /** The body is the parts, one after the other. */
    public static Reply of(String type, byte[]... parts) {
        return new Reply(Stream.of(parts).filter(part -> part.length > 0).toList()).header("Content-Type", type);
    }

    /** A body that the service keeps anyway, and that so costs its reader no memory. */
    public static Reply constant(String type, byte[] body) {
        Reply reply = of(type, body);
        reply.constant = true;
        return reply;
    }

    public static Reply text(String type, String body) {
        return of(type, body.getBytes(StandardCharsets.UTF_8));
    }

    public static Reply json(JsonNode body) {
        Reply reply = new Reply(Json.write(body));
        reply.headers.add(JSON_TYPE);
        return reply;
    }

    public static Reply stream(String type, Producer producer) {
        Reply reply = of(type);
        reply.producer = producer;
        return reply;
    }

    public static Reply empty(int status) {
        return new Reply(List.of()).status(status);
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

    /** A header for people. It can have any characters, so all but printable ASCII is escaped. */
    public Reply words(String name, byte[] utf8) {
        StringBuilder text = new StringBuilder();
        for (byte each : utf8) {
            text.append(
                    each >= ' ' && each <= '~' && each != '%' ? Character.toString(each) : "%%%02X".formatted(each));
        }
        return text.isEmpty() ? this : header(name, text.substring(0, Math.min(text.length(), LONGEST_WORDS)));
    }

    public Reply warning(String text) {
        return words("FerroHSM-Warning", text.getBytes(StandardCharsets.UTF_8));
    }

    public Reply trailers(Map<String, String> fields) {
        trailers = fields;
        return this;
    }

    void setHead(Response response) {
        response.setStatus(status);
        for (HttpField header : headers) {
            response.getHeaders().put(header);
        }
        if (!trailers.isEmpty()) {
            HttpFields.Mutable fields = HttpFields.build();
            trailers.forEach(fields::put);
            response.setTrailersSupplier(() -> fields);
        }
    }

    @Nullable
    Producer producer() {
        return producer;
    }

    /** None of them is empty. */
    List<byte[]> parts() {
        return parts;
    }

    boolean isConstant() {
        return constant;
    }

    long length() {
        long length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        return length;
    }

    ByteBuffer joined() {
        if (parts.size() == 1) {
            return ByteBuffer.wrap(parts.get(0));
        }
        ByteBuffer body = ByteBuffer.allocate(Math.toIntExact(length()));
        parts.forEach(body::put);
        return body.flip();
    }
}
