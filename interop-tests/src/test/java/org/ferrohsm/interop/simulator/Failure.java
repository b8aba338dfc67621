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
record Failure(String symptom, String detail, List<Step> steps, Set<String> played) {}
