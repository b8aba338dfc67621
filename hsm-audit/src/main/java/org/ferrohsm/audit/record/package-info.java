// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Events, and the records that hold them. */
@NullMarked
package org.ferrohsm.audit.record;

import org.jspecify.annotations.NullMarked;
