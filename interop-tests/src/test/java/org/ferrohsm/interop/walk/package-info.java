// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What the random walks share: a machine whose daemon, command and service run in this JVM, and shrinking. */
@NullMarked
package org.ferrohsm.interop.walk;

import org.jspecify.annotations.NullMarked;
