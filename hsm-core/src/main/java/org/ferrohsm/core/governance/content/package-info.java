// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What a signature is of: the format of its input, and whether a file is that input. */
@NullMarked
package org.ferrohsm.core.governance.content;

import org.jspecify.annotations.NullMarked;
