// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What a key's name means, and every change to a named key (docs/spec/named-keys.md). */
@NullMarked
package org.ferrohsm.core.named;

import org.jspecify.annotations.NullMarked;
