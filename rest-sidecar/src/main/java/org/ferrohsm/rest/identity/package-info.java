// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Finds the credential of a request, and limits each client's rate. */
@NullMarked
package org.ferrohsm.rest.identity;

import org.jspecify.annotations.NullMarked;
