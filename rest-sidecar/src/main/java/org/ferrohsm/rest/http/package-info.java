// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Requests, replies, errors and routes. The only package that uses Jetty. */
@NullMarked
package org.ferrohsm.rest.http;

import org.jspecify.annotations.NullMarked;
