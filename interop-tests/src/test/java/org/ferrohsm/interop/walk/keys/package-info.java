// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** A random walk that changes two named keys through every interface, and checks that no key is lost. */
@NullMarked
package org.ferrohsm.interop.walk.keys;

import org.jspecify.annotations.NullMarked;
