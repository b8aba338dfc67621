// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads and writes JSON trees. Nothing is ever bound to classes. */
public final class Json {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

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

    /** Parses a body. The parser's own message would quote it. */
    public static JsonNode parse(byte[] body) {
        try {
            return MAPPER.readTree(body);
        } catch (IOException | NumberFormatException e) {
            throw Problem.invalid("the body is not valid JSON, or has a name twice");
        }
    }

    static byte[] bytes(JsonNode value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
