// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Changes of key states, rotation, and the jobs that apply them to many keys (docs/use/keys.md). */
@NullMarked
package org.ferrohsm.core.lifecycle;

import org.jspecify.annotations.NullMarked;
