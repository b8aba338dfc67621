// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Spelling;
import org.jspecify.annotations.Nullable;

/**
 * A strict reader for the fields of a JSON object. Reading a field removes it, so that the caller can refuse any that
 * are left. A duplicate name is refused too, and every error about a field names its line.
 *
 * <p>It uses only Jackson's streaming parser, so that a program which opens a token with a policy loads no more of
 * Jackson than that.
 */
public final class JsonFields {
    private static final Map<Class<?>, String> TYPES = Map.of(
            String.class,
            "a string",
            Long.class,
            "a whole number without quotes",
            List.class,
            "a list",
            JsonFields.class,
            "an object");
    /**
     * Matches the advice to enable a parser option, with which Jackson ends some messages. It is removed, because the
     * author of a policy cannot set such options.
     */
    private static final String PARSER_ADVICE = " \\(not recognized as one.*|: enable `.*";

    private final int line;
    private final String what;
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final Map<String, Integer> lines = new HashMap<>();

    private JsonFields(int line, String what) {
        this.line = line;
        this.what = what;
    }

    /**
     * Parses a JSON object. {@code what} names the document in error messages.
     *
     * @throws HsmException ARGUMENTS_BAD if the input is not exactly one valid JSON object
     */
    public static JsonFields parse(byte[] saved, String what) {
        byte[] json = PastedJson.withoutTrailingBlanks(saved);
        JsonFactory factory = JsonFactory.builder()
                .enable(com.fasterxml.jackson.core.StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
        try (JsonParser parser = factory.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw Fault.ARGUMENTS_BAD.because("the " + what + " must be a JSON object");
            }
            JsonFields fields = object(parser, what);
            if (parser.nextToken() != null) {
                throw Fault.ARGUMENTS_BAD.because("the " + what + " has extra text after its closing brace");
            }
            return fields;
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
            throw WrongLine.refusal(
                    "the " + what + " is not JSON",
                    line,
                    PastedJson.strayCharacter(json, line)
                            .orElse(e.getOriginalMessage().replaceFirst(PARSER_ADVICE, "")));
        } catch (IOException e) {
            throw Fault.ARGUMENTS_BAD.because("the " + what + " cannot be read: " + e.getMessage());
        }
    }

    private static JsonFields object(JsonParser parser, String what) throws IOException {
        JsonFields object = new JsonFields(parser.currentTokenLocation().getLineNr(), what);
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            object.lines.put(name, parser.currentTokenLocation().getLineNr());
            parser.nextToken();
            object.fields.put(name, value(parser, what));
        }
        return object;
    }

    private static Object value(JsonParser parser, String what) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser, what);
            case START_ARRAY -> list(parser, what);
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT -> parser.getLongValue();
            default ->
                throw WrongLine.refusal(
                        "the " + what + " is invalid",
                        parser.currentTokenLocation().getLineNr(),
                        parser.getText() + " is not allowed here");
        };
    }

    private static List<Object> list(JsonParser parser, String what) throws IOException {
        List<Object> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            list.add(value(parser, what));
        }
        return list;
    }

    public int line() {
        return line;
    }

    /** Returns the names of the fields that have not been read yet, in the order of the document. */
    public List<String> names() {
        return List.copyOf(fields.keySet());
    }

    /** Returns the line of a field, or the line of the object if it has no such field. */
    public int line(String field) {
        return lines.getOrDefault(field, line);
    }

    public String text(String name) {
        return required(name, optionalText(name));
    }

    public @Nullable String optionalText(String name) {
        return take(name, String.class);
    }

    public long number(String name) {
        return required(name, take(name, Long.class));
    }

    public @Nullable Long optionalNumber(String name) {
        return take(name, Long.class);
    }

    public JsonFields object(String name) {
        return required(name, optionalObject(name));
    }

    public @Nullable JsonFields optionalObject(String name) {
        return take(name, JsonFields.class);
    }

    /** Reads a list of strings. An absent field gives an empty list. */
    public List<String> texts(String name) {
        return elements(name, String.class);
    }

    /** Reads a field that is either one string or a list of strings. */
    public List<String> oneOrMoreTexts(String name) {
        return fields.get(name) instanceof List<?> ? texts(name) : List.of(text(name));
    }

    /** Reads a list of objects. An absent field gives an empty list. */
    public List<JsonFields> objects(String name) {
        return elements(name, JsonFields.class);
    }

    /**
     * Refuses any field that is not in {@code known}. Call it before reading fields: a misspelt name is then reported
     * as unknown, which helps more than reporting the right name as missing.
     */
    public void allowOnly(String... known) {
        for (String name : fields.keySet()) {
            if (!List.of(known).contains(name)) {
                throw wrong(name, "unknown field " + Spelling.spelledOut(name) + ": use " + String.join(", ", known));
            }
        }
    }

    public void requireNoMore() {
        if (!fields.isEmpty()) {
            String name = fields.keySet().iterator().next();
            throw wrong(name, "unknown field " + Spelling.spelledOut(name));
        }
    }

    /** Returns an error that names the line of this object. */
    public HsmException wrong(String why) {
        return wrongAt(line, why);
    }

    /** Returns an error that names the line of one field. */
    public HsmException wrong(String field, String why) {
        return wrongAt(line(field), why);
    }

    private HsmException wrongAt(int line, String why) {
        return WrongLine.refusal("the " + what + " is invalid", line, why);
    }

    private <T> List<T> elements(String name, Class<T> type) {
        List<?> list = take(name, List.class);
        List<T> elements = new ArrayList<>();
        for (Object element : list == null ? List.of() : list) {
            if (!type.isInstance(element)) {
                throw wrong(name, "each element of \"" + name + "\" must be " + TYPES.get(type));
            }
            elements.add(type.cast(element));
        }
        if (list != null && elements.isEmpty()) {
            throw wrong("\"" + name + "\" is empty: leave it out");
        }
        return elements;
    }

    private <T> @Nullable T take(String name, Class<T> type) {
        Object value = fields.remove(name);
        if (value != null && !type.isInstance(value)) {
            throw wrong(name, "\"" + name + "\" must be " + TYPES.get(type));
        }
        return type.cast(value);
    }

    private <T> T required(String name, @Nullable T value) {
        if (value == null) {
            throw wrong("\"" + name + "\" is missing");
        }
        return value;
    }
}
