// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** A test token in place of the real one, for the tests of a Spring Boot application. */
@NullMarked
package org.ferrohsm.spring.test;

import org.jspecify.annotations.NullMarked;
