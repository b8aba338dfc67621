// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Health checks, metrics and the log. */
@NullMarked
package org.ferrohsm.rest.watch;

import org.jspecify.annotations.NullMarked;
