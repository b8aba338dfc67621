// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Continuous backups: writers note the rows that they change, and a sender adds them to each place (docs/spec/backup.md). */
@NullMarked
package org.ferrohsm.core.backup.continuous;

import org.jspecify.annotations.NullMarked;
