// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The routes of Vault's transit engine (docs/use/vault.md). */
@NullMarked
package org.ferrohsm.rest.transit;

import org.jspecify.annotations.NullMarked;
