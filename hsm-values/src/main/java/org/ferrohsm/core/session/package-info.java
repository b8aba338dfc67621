// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What a session reports about itself. The rest of this package is in hsm-core. */
@NullMarked
package org.ferrohsm.core.session;

import org.jspecify.annotations.NullMarked;
