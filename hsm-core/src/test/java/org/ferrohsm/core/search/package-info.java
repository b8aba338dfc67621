// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** A search over all calls of a program that is logged in, for ways to the value of a sensitive key (docs/testing.md). */
@NullMarked
package org.ferrohsm.core.search;

import org.jspecify.annotations.NullMarked;
