// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** {@code server init}: makes a Linux machine with systemd a production server (ADR 95). */
@NullMarked
package org.ferrohsm.cli.server;

import org.jspecify.annotations.NullMarked;
