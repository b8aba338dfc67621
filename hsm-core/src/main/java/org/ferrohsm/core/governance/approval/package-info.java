// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Requests for approval, each bound to one exact operation, with their votes and their states. */
@NullMarked
package org.ferrohsm.core.governance.approval;

import org.jspecify.annotations.NullMarked;
