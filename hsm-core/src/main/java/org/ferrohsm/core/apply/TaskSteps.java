// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.List;
import java.util.Set;
import org.ferrohsm.core.governance.change.Item;

/**
 * What only a task asks for.
 *
 * @param renewals the clients whose credential the service keeps, and which get a new one
 * @param items the steps that no file can declare: API tokens, the removal of PINs, and suspensions
 * @param remembered what to add to {@link TokenState#seen}
 * @param notes what the operator must know or do
 */
record TaskSteps(Set<String> renewals, List<Item> items, Set<String> remembered, List<String> notes) {}
