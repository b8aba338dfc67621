// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The approvers of a token: persons, their keys and their groups. */
@NullMarked
package org.ferrohsm.core.governance.people;

import org.jspecify.annotations.NullMarked;
