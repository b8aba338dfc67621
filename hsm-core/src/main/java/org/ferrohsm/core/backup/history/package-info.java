// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Notices that a running store has another history, and decides what has to wait for it (ADR 109). */
@NullMarked
package org.ferrohsm.core.backup.history;

import org.jspecify.annotations.NullMarked;
