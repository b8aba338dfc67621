// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;

/** Bytes with the version of the key that made them, written as {@code PREFIX:v1:BASE64}. */
public record Versioned(long version, byte[] bytes) {
    private static final int LONGEST_PREFIX = 20;
    private static final Pattern START = Pattern.compile("(?:fhsm|vault):v([1-9][0-9]{0,8}):");

    /** Reads a field with either prefix, so that both APIs understand each other's ciphertexts. */
    public static Versioned read(Fields fields, String name) {
        String text = fields.text(name);
        Matcher start = START.matcher(text);
        if (!start.lookingAt()) {
            throw Problem.invalid(
                    "\"" + name + "\" must include its prefix with the key's version, exactly as it was returned");
        }
        return new Versioned(Long.parseLong(start.group(1)), Fields.base64(name, text.substring(start.end())));
    }

    /** Reads the binary form, which has the same prefix and then the bytes themselves. */
    static Versioned read(byte[] body) {
        Matcher start =
                START.matcher(new String(body, 0, Math.min(body.length, LONGEST_PREFIX), StandardCharsets.ISO_8859_1));
        if (!start.lookingAt()) {
            throw new Problem(422, "invalid-ciphertext", "the body must be a ciphertext exactly as it was returned");
        }
        return new Versioned(Long.parseLong(start.group(1)), Arrays.copyOfRange(body, start.end(), body.length));
    }

    /** The binary form, in parts. */
    static byte[][] binary(CallResult result) {
        return new byte[][] {prefix("fhsm", result).getBytes(StandardCharsets.US_ASCII), result.data()};
    }

    static JsonNode json(CallResult result) {
        return Json.base64(prefix("fhsm", result), result.data());
    }

    public static String write(String prefix, CallResult result) {
        return prefix(prefix, result) + Base64.getEncoder().encodeToString(result.data());
    }

    private static String prefix(String name, CallResult result) {
        return name + ":v" + result.version() + ":";
    }
}
