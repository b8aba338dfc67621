// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Reads the configuration. The rest of this package is in hsm-core. */
@NullMarked
package org.ferrohsm.core.boot;

import org.jspecify.annotations.NullMarked;
