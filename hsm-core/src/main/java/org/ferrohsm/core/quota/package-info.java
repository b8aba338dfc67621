// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What one user of a shared daemon may occupy. */
@NullMarked
package org.ferrohsm.core.quota;

import org.jspecify.annotations.NullMarked;
