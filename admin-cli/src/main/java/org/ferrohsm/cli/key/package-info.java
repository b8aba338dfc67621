// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The verbs of {@code key} and {@code job}. */
@NullMarked
package org.ferrohsm.cli.key;

import org.jspecify.annotations.NullMarked;
