// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Tokens in the daemon's process, over its Unix socket, in the messages of docs/spec/wire.md. */
@NullMarked
package org.ferrohsm.client.daemon;

import org.jspecify.annotations.NullMarked;
