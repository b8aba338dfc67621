// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The kinds of operation, and their output buffers. The rest of this package is in hsm-core. */
@NullMarked
package org.ferrohsm.core.operation;

import org.jspecify.annotations.NullMarked;
