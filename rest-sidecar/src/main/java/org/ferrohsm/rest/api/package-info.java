// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The routes that openapi.yaml describes. */
@NullMarked
package org.ferrohsm.rest.api;

import org.jspecify.annotations.NullMarked;
