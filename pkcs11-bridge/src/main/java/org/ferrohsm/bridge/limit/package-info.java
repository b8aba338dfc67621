// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Keeps one user of the daemon from using up what the others need (docs/adr/0016). */
@NullMarked
package org.ferrohsm.bridge.limit;

import org.jspecify.annotations.NullMarked;
