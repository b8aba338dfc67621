// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The verbs of {@code token} and {@code user}. */
@NullMarked
package org.ferrohsm.cli.token;

import org.jspecify.annotations.NullMarked;
