// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.http.HttpAnswer;

/** What the server at {@code origin} has answered. */
public record Answer(String origin, HttpAnswer http) {
    public int status() {
        return http.status();
    }

    public Optional<String> header(String name) {
        return http.header(name);
    }

    public String text() {
        return new String(http.body(), StandardCharsets.UTF_8);
    }

    /** The body, which must be a JSON object. */
    public JsonNode json() {
        JsonNode json = parsed();
        if (!json.isObject()) {
            throw unexpected("something other than JSON");
        }
        return json;
    }

    /** This answer if its status is 2xx. Otherwise, the command ends with the server's reason. */
    public Answer require() {
        if (status() / 100 == 2) {
            return this;
        }
        if (status() < 500 && !http.isTransient() && !isRefusal()) {
            throw unexpected(http.describe());
        }
        throw new CliException(exitCode(), problem());
    }

    /** The service gives a reason for each refusal. A proxy's 403 must not pass for a denial. */
    public boolean isRefusal() {
        return parsed().path("detail").isTextual();
    }

    /** Whether the token has refused the call, rather than the service itself. */
    public boolean hasFault() {
        return parsed().has("fault");
    }

    /** Why the call failed. */
    public String problem() {
        JsonNode detail = parsed().path("detail");
        return detail.isTextual() ? detail.asText() : origin + " answered with " + http.describe();
    }

    /** The failure for an answer that FerroHSM would not give. */
    public CliException unexpected(String what) {
        return new CliException(
                ExitCode.INVALID,
                origin + " answered with " + what
                        + ": check that it is the address of the service, and that no proxy is in the way");
    }

    private ExitCode exitCode() {
        return switch (status()) {
            case 401 -> ExitCode.LOGIN_NEEDED;
            case 403, 409, 412 -> ExitCode.REFUSED;
            case 404, 410 -> ExitCode.NOT_FOUND;
            case 413 -> ExitCode.INVALID;
            case 422 -> ExitCode.UNSUPPORTED;
            case 408, 429 -> ExitCode.BUSY;
            default -> status() >= 500 ? ExitCode.DAMAGED : ExitCode.USAGE;
        };
    }

    private JsonNode parsed() {
        return JsonBytes.read(http.body());
    }
}
