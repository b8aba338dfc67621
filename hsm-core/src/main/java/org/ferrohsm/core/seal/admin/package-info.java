// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Adds, rotates and removes seals, with approvals and audit records. */
@NullMarked
package org.ferrohsm.core.seal.admin;

import org.jspecify.annotations.NullMarked;
