// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Whether the keys under a quorum are as safe as the threat model assumes (docs/reference/protection.md). */
@NullMarked
package org.ferrohsm.core.protection;

import org.jspecify.annotations.NullMarked;
