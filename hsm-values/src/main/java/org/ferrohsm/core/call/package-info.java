// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What callers pass to a token, and what they get back. */
@NullMarked
package org.ferrohsm.core.call;

import org.jspecify.annotations.NullMarked;
