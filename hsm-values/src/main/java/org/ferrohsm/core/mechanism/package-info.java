// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** A mechanism as a caller names it. The rest of this package is in hsm-core. */
@NullMarked
package org.ferrohsm.core.mechanism;

import org.jspecify.annotations.NullMarked;
