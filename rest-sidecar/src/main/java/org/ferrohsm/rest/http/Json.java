// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads and writes JSON trees. Nothing is ever bound to classes. */
public final class Json {
    /** A full batch of the transit API has about a quarter of this. */
    private static final int MAX_TOKENS = 100_000;

    private static final int MAX_DEPTH = 1000;
    private static final int MAX_DIGITS = 1000;
    private static final int MAX_NAME = 50_000;

    private static final JsonFactory PARSERS = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxTokenCount(MAX_TOKENS)
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNumberLength(MAX_DIGITS)
                    .maxNameLength(MAX_NAME)
                    .build())
            .build();

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();
    private static final ObjectReader READER = MAPPER.readerFor(JsonNode.class);

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode texts(Collection<?> items) {
        ArrayNode array = MAPPER.createArrayNode();
        items.forEach(item -> array.add(item.toString()));
        return array;
    }

    public static <T> ArrayNode array(List<T> items, Function<T, JsonNode> view) {
        return MAPPER.createArrayNode().addAll(items.stream().map(view).toList());
    }

    /** The shape of every list: its items, and a cursor if there are more. */
    public static <T> ObjectNode page(List<T> items, Function<T, JsonNode> view, Optional<Long> next) {
        ObjectNode page = object().set("items", array(items, view));
        next.ifPresent(cursor -> page.put("next", cursor.toString()));
        return page;
    }

    public static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** A string of a prefix that needs no escapes, and data in base64. It is encoded as it is written, which saves two copies. */
    public static JsonNode base64(String prefix, byte[] data) {
        return new POJONode(new PrefixedBase64(prefix, data));
    }

    /** Parses a body. The parser's own message would quote it. */
    public static JsonNode parse(byte[] body) {
        try {
            // A factory keeps the names that its parsers have seen, so a shared one would grow with what callers send.
            return READER.with(PARSERS.copy()).readTree(body);
        } catch (StreamConstraintsException e) {
            throw new Problem(
                    413,
                    "too-large",
                    "JSON can have at most 100,000 names, values and brackets, 1,000 levels, 1,000 digits in a number and 50,000 bytes in a name");
        } catch (IOException | NumberFormatException e) {
            throw Problem.invalid("the body is not valid JSON, or has a name twice");
        }
    }

    /**
     * The most memory that a call with so many bytes of JSON needs. A long string is copied about eight times on its way to the daemon
     * and back, and a token takes up to 100 bytes in a tree.
     */
    static long memoryFor(long length) {
        return 8 * length + 100 * Math.min(length / 2, MAX_TOKENS);
    }

    /** The text in parts, because joining them would need as much memory again. */
    static List<byte[]> write(JsonNode value) {
        List<byte[]> parts = new ArrayList<>();
        try {
            MAPPER.writeValue(
                    new OutputStream() {
                        @Override
                        public void write(int octet) {
                            parts.add(new byte[] {(byte) octet});
                        }

                        @Override
                        public void write(byte[] bytes, int from, int length) {
                            if (length > 0) {
                                parts.add(Arrays.copyOfRange(bytes, from, from + length));
                            }
                        }
                    },
                    value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return parts;
    }

    private static final class PrefixedBase64 extends JsonSerializable.Base {
        /** A multiple of three, so that only the last part is padded. */
        private static final int PART = 3 * 1024;

        private final String prefix;
        private final byte[] data;

        PrefixedBase64(String prefix, byte[] data) {
            this.prefix = prefix;
            this.data = data;
        }

        @Override
        public void serialize(JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeRawValue('"' + prefix);
            for (int at = 0; at < data.length; at += PART) {
                out.writeRaw(Base64.getEncoder()
                        .encodeToString(Arrays.copyOfRange(data, at, Math.min(data.length, at + PART))));
            }
            out.writeRaw('"');
        }

        @Override
        public void serializeWithType(JsonGenerator out, SerializerProvider provider, TypeSerializer types)
                throws IOException {
            serialize(out, provider);
        }
    }
}
