// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A rule's limit on the number of uses of one key.
 *
 * @param rule the rule's name, under which the uses are counted
 * @param uses the maximum number of uses
 * @param per the period to which the maximum applies; null if it is a total for all time
 * @param ofWrapped whether the uses are counted for the key that is wrapped, rather than for the wrapping key
 */
public record UseLimit(String rule, long uses, @Nullable Duration per, boolean ofWrapped) {
    UseLimit(String rule, long uses, @Nullable Duration per) {
        this(rule, uses, per, false);
    }

    UseLimit of(Ask ask) {
        return new UseLimit(rule, uses, per, ask.operation() == GovernedOperation.EXPORT);
    }
}
