// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** JWT issuers. Their keys are not objects, so no other interface can sign with them. */
@NullMarked
package org.ferrohsm.core.issuer;

import org.jspecify.annotations.NullMarked;
