// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What the verbs of several nouns share. */
@NullMarked
package org.ferrohsm.cli.command;

import org.jspecify.annotations.NullMarked;
