// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The Spring Boot starter. Its interface is the properties under {@code ferrohsm}, and the beans that it makes. */
@NullMarked
package org.ferrohsm.spring;

import org.jspecify.annotations.NullMarked;
