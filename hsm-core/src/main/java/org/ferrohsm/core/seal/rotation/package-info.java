// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Encrypts every row under the current root key, and follows rotations by other processes (ADR 0022). */
@NullMarked
package org.ferrohsm.core.seal.rotation;

import org.jspecify.annotations.NullMarked;
