// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Signatures that go inside a file: Authenticode and signed jars. Jobs and approvers compute what is signed with the same code. */
@NullMarked
package org.ferrohsm.cli.codesign;

import org.jspecify.annotations.NullMarked;
