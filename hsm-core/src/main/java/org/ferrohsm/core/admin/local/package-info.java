// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The administrative operations, implemented with the services of one runtime. */
@NullMarked
package org.ferrohsm.core.admin.local;

import org.jspecify.annotations.NullMarked;
