// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The places that keep continuous backups: folders, and buckets of S3-compatible stores. */
@NullMarked
package org.ferrohsm.core.backup.place;

import org.jspecify.annotations.NullMarked;
