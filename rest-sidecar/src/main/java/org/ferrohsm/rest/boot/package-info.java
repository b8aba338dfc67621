// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Reads the settings, wires the service, and runs it. */
@NullMarked
package org.ferrohsm.rest.boot;

import org.jspecify.annotations.NullMarked;
