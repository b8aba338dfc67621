// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The verbs of {@code client} and {@code issuer}. */
@NullMarked
package org.ferrohsm.cli.client;

import org.jspecify.annotations.NullMarked;
