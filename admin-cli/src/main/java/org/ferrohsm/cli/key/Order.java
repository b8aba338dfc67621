// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import org.ferrohsm.core.admin.KeyAction.SignFiles;

/** One call for signatures, and so one request: the files, the version that signs them, and what the token gets. */
record Order(FileSet files, Signer signer, SignFiles call) {}
