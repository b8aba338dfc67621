// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Backup places, which store the files of continuous backups: folders and S3-compatible buckets. */
@NullMarked
package org.ferrohsm.core.backup.place;

import org.jspecify.annotations.NullMarked;
