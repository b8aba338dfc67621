// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What the codecs share with the daemon. The module does not export it. */
@NullMarked
package org.ferrohsm.wire.internal;

import org.jspecify.annotations.NullMarked;
