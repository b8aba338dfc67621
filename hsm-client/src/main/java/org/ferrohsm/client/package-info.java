// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What the provider needs of tokens, whichever process they are in. */
@NullMarked
package org.ferrohsm.client;

import org.jspecify.annotations.NullMarked;
