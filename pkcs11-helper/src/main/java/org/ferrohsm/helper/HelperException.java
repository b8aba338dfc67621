// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

/** Why the program cannot go on, in words for the user. */
class HelperException extends RuntimeException {
    HelperException(String why) {
        super(why);
    }
}
