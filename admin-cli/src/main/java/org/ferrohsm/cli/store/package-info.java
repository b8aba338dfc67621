// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The verbs of {@code store}, {@code seal} and {@code backup}. */
@NullMarked
package org.ferrohsm.cli.store;

import org.jspecify.annotations.NullMarked;
