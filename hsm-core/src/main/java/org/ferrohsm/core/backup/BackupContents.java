// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

/** The numbers of tokens, objects and audit records in a backup. */
public record BackupContents(long tokens, long objects, long records) {}
