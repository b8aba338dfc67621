// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A rule's limit on the uses of one key.
 *
 * @param rule the rule's name, under which the uses are counted
 * @param uses at most so many
 * @param per in each span of so long, or ever if null
 * @param ofWrapped whether the uses are those of the key that is wrapped, and not of the one that wraps it
 */
public record UseLimit(String rule, long uses, @Nullable Duration per, boolean ofWrapped) {
    UseLimit(String rule, long uses, @Nullable Duration per) {
        this(rule, uses, per, false);
    }

    UseLimit of(Ask ask) {
        return new UseLimit(rule, uses, per, ask.operation() == GovernedOperation.EXPORT);
    }
}
