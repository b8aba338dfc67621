// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Templates that several interfaces share. The rest of this package is in hsm-core. */
@NullMarked
package org.ferrohsm.core.object;

import org.jspecify.annotations.NullMarked;
