// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.util.function.Predicate;
import org.ferrohsm.core.admin.ProtectionOperations;

/**
 * What the reader of a verdict may learn.
 *
 * @param seesFiles the paths on the daemon's machine
 * @param seesPolicy the names of rules, people and clients
 * @param seesKey the label of a key
 */
public record Audience(boolean seesFiles, boolean seesPolicy, Predicate<String> seesKey) {
    ProtectionOperations.Gap read(Failure failure) {
        Condition condition = failure.condition();
        return condition == Condition.CHECKED || (condition.namesFiles() ? seesFiles : seesPolicy)
                ? failure.gap()
                : condition.inGeneral();
    }
}
