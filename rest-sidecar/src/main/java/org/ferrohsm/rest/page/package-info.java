// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The pages and the OpenAPI document, served from the jar. */
@NullMarked
package org.ferrohsm.rest.page;

import org.jspecify.annotations.NullMarked;
