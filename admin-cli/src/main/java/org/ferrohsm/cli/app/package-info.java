// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The command with its nouns, and the verbs that have none. */
@NullMarked
package org.ferrohsm.cli.app;

import org.jspecify.annotations.NullMarked;
