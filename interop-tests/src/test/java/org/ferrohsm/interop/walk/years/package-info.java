// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Ten years of a server's life, in minutes. */
@NullMarked
package org.ferrohsm.interop.walk.years;

import org.jspecify.annotations.NullMarked;
