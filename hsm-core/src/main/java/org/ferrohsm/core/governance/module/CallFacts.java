// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.module;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.RequesterId;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a call that a policy module receives, apart from the data.
 *
 * @param mechanism the name of the CKM_* mechanism; empty if the operation has none
 */
public record CallFacts(String operation, String mechanism, String label, Set<String> tags, RequesterId requester) {
    /** Builds the input for a module. {@code message} is null for an operation that has no message. */
    public ModuleInput input(@Nullable Message message, boolean showsData) {
        String json = "{"
                + (message == null ? "" : "\"data-sha256\":\"" + HexFormat.of().formatHex(message.sha256()) + "\",")
                + "\"label\":" + quoted(label)
                + ",\"mechanism\":" + quoted(mechanism)
                + ",\"operation\":" + quoted(operation)
                + ",\"requester\":" + quoted(requester.text())
                + ",\"tags\":[" + tags.stream().sorted().map(CallFacts::quoted).collect(Collectors.joining(","))
                + "]}";
        return new ModuleInput(
                json.getBytes(StandardCharsets.UTF_8), message != null && showsData ? message.start() : new byte[0]);
    }

    /**
     * Encodes a JSON string as RFC 8785 section 3.2.2.2 requires. No library is used, because its next version might
     * escape differently.
     */
    private static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        text.chars().forEach(character -> {
            int named = "\"\\\b\t\n\f\r".indexOf(character);
            if (named >= 0) {
                json.append('\\').append("\"\\btnfr".charAt(named));
            } else if (character < ' ') {
                json.append("\\u").append(HexFormat.of().toHexDigits((char) character));
            } else {
                json.append((char) character);
            }
        });
        return json.append('"').toString();
    }
}
