// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What operators do with a whole store: changing seals and the root key, backups, and reading the log. */
@NullMarked
package org.ferrohsm.core.maintenance;

import org.jspecify.annotations.NullMarked;
