// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * The canonical text of a change to a token's configuration, and the diff that approvers read. Nothing in this package
 * needs a store.
 */
@NullMarked
package org.ferrohsm.core.governance.change;

import org.jspecify.annotations.NullMarked;
