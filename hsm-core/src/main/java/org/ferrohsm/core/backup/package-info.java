// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * The file formats of backups (docs/spec/backup.md).
 *
 * <p>A full backup is one encrypted file with a store's rows and audit log. It ends with a manifest, which proves that
 * the audit log has a record of the file. An increment has the changes since the previous file. A backup chain is one
 * full backup and its increments, and a backup place is a folder or bucket that keeps backup chains.
 */
@NullMarked
package org.ferrohsm.core.backup;

import org.jspecify.annotations.NullMarked;
