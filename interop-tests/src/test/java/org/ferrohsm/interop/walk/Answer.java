// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.concurrent.Callable;

/**
 * What an interface said to a call.
 *
 * @param done whether it acknowledged the call
 * @param code the exit code or the HTTP status
 * @param result the command's standard output, or the body of the HTTP answer
 * @param text all that the caller saw, with questions and warnings
 */
public record Answer(boolean done, int code, String result, String text) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Calls into Java, where an exception is the refusal. */
    public static Answer of(Callable<?> call) {
        try {
            call.call();
            return new Answer(true, 0, "", "");
        } catch (Exception e) {
            return new Answer(false, 1, "", e.toString());
        }
    }

    public Answer succeeded() {
        assertTrue(done, () -> code + ": " + text);
        return this;
    }

    public JsonNode json() {
        try {
            return JSON.readTree(result);
        } catch (IOException e) {
            throw new AssertionError("not JSON: " + text, e);
        }
    }
}
