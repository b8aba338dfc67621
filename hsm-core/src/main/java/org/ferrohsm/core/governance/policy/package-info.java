// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** A token's policy: its rules, its parser, and its decision on an operation. */
@NullMarked
package org.ferrohsm.core.governance.policy;

import org.jspecify.annotations.NullMarked;
