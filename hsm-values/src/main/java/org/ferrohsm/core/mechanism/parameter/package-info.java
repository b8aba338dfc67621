// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Mechanism parameters as typed values. The interface that decoded them has checked their structure. */
@NullMarked
package org.ferrohsm.core.mechanism.parameter;

import org.jspecify.annotations.NullMarked;
