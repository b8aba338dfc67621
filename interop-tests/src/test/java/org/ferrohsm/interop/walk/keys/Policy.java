// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;

/** The policy of a round. A key's tag decides how it can be destroyed. */
enum Policy {
    NONE,
    /** The right {@code rotate} is a standing approval. */
    LENIENT,
    /** Clients need the quorum to rotate, too. */
    STRICT;

    static final String OFFICERS = "officers";
    static final String CUSTODIANS = "custodians";

    /** Destroying needs a custodian. */
    static final String GUARDED = "guarded";

    /** Destroying moves the key to the trash. */
    static final String KEPT = "kept";

    /** The key cannot be destroyed. */
    static final String HELD = "held";

    static final List<String> TAGS = List.of("", GUARDED, KEPT, HELD);

    /** How long the trash keeps a key, and how long jobs leave one alone. */
    static final Duration PERIOD = Duration.ofHours(2);

    byte[] text() {
        return """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "officers", "count": 1}]%s},
                 "rules": [{"name": "guarded", "keys": {"tags": ["guarded"]}, "operations": ["destroy"],
                            "approvals": [{"group": "custodians", "count": 1}]}],
                 "lifecycle": [
                   {"rotate-after": "PT2H", "archive-after": "PT2H", "trash-after": "PT2H", "purge-after": "PT2H"},
                   {"tags": ["kept"], "trash": "PT2H"},
                   {"tags": ["held"], "hold": "ask the legal department"}]}
                """.formatted(this == STRICT ? "" : ", \"except\": [\"rotate\"]").getBytes(UTF_8);
    }
}
