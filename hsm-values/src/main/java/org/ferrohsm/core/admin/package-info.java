// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What operators can do beyond PKCS#11, the same in this process and through a daemon (docs/spec/admin.md). */
@NullMarked
package org.ferrohsm.core.admin;

import org.jspecify.annotations.NullMarked;
