// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The verbs of {@code audit}. */
@NullMarked
package org.ferrohsm.cli.audit;

import org.jspecify.annotations.NullMarked;
