// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The root key, the stored form of its seals, and the keys that PINs derive. */
@NullMarked
package org.ferrohsm.core.seal;

import org.jspecify.annotations.NullMarked;
