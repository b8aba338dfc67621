// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.List;
import java.util.Set;

/**
 * A broken promise.
 *
 * @param symptom the check and what it saw, without anything that differs between runs
 * @param steps the run up to the step that showed it
 * @param played the moves that were possible until then, also as parts of others
 */
record Failure(String symptom, String detail, List<Step> steps, Set<String> played) {
    /** The known failures that explain it. */
    List<KnownFailure> causes() {
        return KnownFailure.ALL.stream().filter(each -> each.explains(this)).toList();
    }

    boolean isNew() {
        return causes().isEmpty();
    }

    /** Whether another failure is this one again. A known failure must not hide a new one with its symptom. */
    boolean isLike(Failure other) {
        return symptom.equals(other.symptom) && isNew() == other.isNew();
    }
}
