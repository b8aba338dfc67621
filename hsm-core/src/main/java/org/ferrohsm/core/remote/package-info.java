// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** HTTP requests to other servers, for the audit log's anchors and for seals. */
@NullMarked
package org.ferrohsm.core.remote;

import org.jspecify.annotations.NullMarked;
