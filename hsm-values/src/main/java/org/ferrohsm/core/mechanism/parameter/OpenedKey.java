// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.mechanism.parameter;

/** A key that the token has looked up for a handle in a parameter. Only hsm-core can make or use one. */
public interface OpenedKey {}
