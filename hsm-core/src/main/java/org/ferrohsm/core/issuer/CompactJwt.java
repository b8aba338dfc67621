// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parts of a JWT, not yet verified. Only its top-level strings, numbers and lists of strings are read. */
record CompactJwt(Map<String, Object> header, Map<String, Object> claims, byte[] signed, byte[] signature) {
    private static final int MAX_LENGTH = 128 * 1024;

    /** Empty if the text is not a JWT. */
    static Optional<CompactJwt> parse(String text) {
        String[] parts = text.split("\\.", 4);
        if (parts.length != 3 || text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        try {
            return Optional.of(new CompactJwt(
                    members(parts[0]),
                    members(parts[1]),
                    (parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII),
                    Base64.getUrlDecoder().decode(parts[2])));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Map<String, Object> members(String part) throws IOException {
        Map<String, Object> members = new HashMap<>();
        try (JsonParser in = Claims.json().createParser(Base64.getUrlDecoder().decode(part))) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("not an object");
            }
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                members.put(in.currentName(), value(in));
            }
            if (in.nextToken() != null) {
                throw new IOException("text after the object");
            }
        }
        return members;
    }

    private static Object value(JsonParser in) throws IOException {
        JsonToken first = in.nextToken();
        if (first == JsonToken.VALUE_STRING) {
            return in.getText();
        }
        if (first.isNumeric()) {
            return in.getDoubleValue();
        }
        List<String> texts = new ArrayList<>();
        while (first == JsonToken.START_ARRAY && in.nextToken() != JsonToken.END_ARRAY) {
            if (in.hasToken(JsonToken.VALUE_STRING)) {
                texts.add(in.getText());
            }
            in.skipChildren();
        }
        in.skipChildren();
        return texts;
    }
}
