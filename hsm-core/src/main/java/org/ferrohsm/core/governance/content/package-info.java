// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * Inspects the input of a signature: which format it has, and whether the signature of a file would also sign something
 * else.
 */
@NullMarked
package org.ferrohsm.core.governance.content;

import org.jspecify.annotations.NullMarked;
