// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What seals and the audit log's anchors need to talk to other servers and programs: JSON, AWS's signatures, and their errors. */
@NullMarked
package org.ferrohsm.core.remote;

import org.jspecify.annotations.NullMarked;
