// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Keys as clients of the HTTP service use them: by label, in numbered versions, one whole operation in each call. */
@NullMarked
package org.ferrohsm.core.keyring;

import org.jspecify.annotations.NullMarked;
