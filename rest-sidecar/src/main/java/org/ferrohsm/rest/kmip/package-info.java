// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The KMIP server (docs/spec/kmip.md). */
@NullMarked
package org.ferrohsm.rest.kmip;

import org.jspecify.annotations.NullMarked;
