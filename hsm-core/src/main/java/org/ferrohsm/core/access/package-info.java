// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The clients of the HTTP service: their rights, credentials and logins. */
@NullMarked
package org.ferrohsm.core.access;

import org.jspecify.annotations.NullMarked;
