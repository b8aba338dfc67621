// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Checks a log against its key and checkpoints, and proves that a record is in it. */
@NullMarked
package org.ferrohsm.audit.verify;

import org.jspecify.annotations.NullMarked;
