// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

/** Says why sources cannot be compiled as they are. */
final class CompilationFailure extends Exception {
    CompilationFailure(String message) {
        super(message);
    }
}
