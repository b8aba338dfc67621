// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The verbs of {@code cert}. */
@NullMarked
package org.ferrohsm.cli.cert;

import org.jspecify.annotations.NullMarked;
