// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Problem;

/** Bytes with the version of the key that made them, written as {@code PREFIX:v1:BASE64}. */
public record Versioned(long version, byte[] bytes) {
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

    public static String write(String prefix, CallResult result) {
        return prefix + ":v" + result.version() + ":" + Base64.getEncoder().encodeToString(result.data());
    }
}
