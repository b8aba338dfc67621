// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The verbs that keep an OpenPGP certificate. */
@NullMarked
package org.ferrohsm.cli.openpgp;

import org.jspecify.annotations.NullMarked;
