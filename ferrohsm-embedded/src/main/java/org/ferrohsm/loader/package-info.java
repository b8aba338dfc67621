// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Loads the token model and its libraries where the application cannot see them, nor they the application (ADR 0015). */
@NullMarked
package org.ferrohsm.loader;

import org.jspecify.annotations.NullMarked;
