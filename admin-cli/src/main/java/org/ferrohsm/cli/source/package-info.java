// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What all sources of an import have in common. */
@NullMarked
package org.ferrohsm.cli.source;

import org.jspecify.annotations.NullMarked;
