// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Reports failures to whoever runs the process. This is not the audit log, which needs a working store. */
@NullMarked
package org.ferrohsm.audit.failure;

import org.jspecify.annotations.NullMarked;
