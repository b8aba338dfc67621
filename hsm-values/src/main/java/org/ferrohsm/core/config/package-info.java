// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The settings, and reading them from files and the environment. */
@NullMarked
package org.ferrohsm.core.config;

import org.jspecify.annotations.NullMarked;
