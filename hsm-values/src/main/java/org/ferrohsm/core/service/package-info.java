// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What the services return. The rest of this package is in hsm-core. */
@NullMarked
package org.ferrohsm.core.service;

import org.jspecify.annotations.NullMarked;
