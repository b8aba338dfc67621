// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The service's own TLS certificate. */
@NullMarked
package org.ferrohsm.rest.tls;

import org.jspecify.annotations.NullMarked;
