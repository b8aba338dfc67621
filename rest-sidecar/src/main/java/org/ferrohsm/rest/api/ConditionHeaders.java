// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Problem;

/** Reads If-Match (RFC 9110 section 13.1.1) and Idempotency-Key. */
final class ConditionHeaders {
    private static final int LONGEST_KEY = 255;
    private static final int MAX_TAGS = 100;

    private ConditionHeaders() {}

    /** A weak or malformed tag stays in the list, where it matches nothing. */
    static Conditions of(Exchange call) {
        Optional<String> key = call.header("Idempotency-Key");
        if (key.isEmpty() && call.header("If-Match").isEmpty()) {
            return Conditions.NONE;
        }
        if (key.filter(text -> text.isEmpty() || text.length() > LONGEST_KEY).isPresent()) {
            throw Problem.invalid(
                    "an Idempotency-Key must have 1 to " + LONGEST_KEY + " characters: use a random UUID");
        }
        List<String> tags = call.headers("If-Match").stream()
                .flatMap(value -> Stream.of(value.split(",", MAX_TAGS)))
                .limit(MAX_TAGS)
                .map(String::strip)
                .toList();
        return new Conditions(
                key.orElse(""),
                tags.equals(List.of("*"))
                        ? List.of()
                        : tags.stream().map(tag -> tag.replace("\"", "")).toList());
    }
}
