// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** A CI job that wants a signature of something that its approvers have not seen. */
@NullMarked
package org.ferrohsm.interop.walk.job;

import org.jspecify.annotations.NullMarked;
