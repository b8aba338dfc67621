// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** What protects seal keys: files, people, devices and key services (docs/operate/seals.md). */
@NullMarked
package org.ferrohsm.core.seal.provider;

import org.jspecify.annotations.NullMarked;
