// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What the store implementations share: the rules of nesting and of row checks, and the commit of several writers. */
@NullMarked
package org.ferrohsm.store.support;

import org.jspecify.annotations.NullMarked;
