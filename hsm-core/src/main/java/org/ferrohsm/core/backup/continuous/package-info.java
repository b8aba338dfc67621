// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * Continuous backups (docs/spec/backup.md). Each transaction writes a change note that names the rows it changed. One
 * sender for each backup place turns the change notes into increments, and begins a new backup chain with a full backup
 * when it has to.
 */
@NullMarked
package org.ferrohsm.core.backup.continuous;

import org.jspecify.annotations.NullMarked;
