// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;

/** What a new PIN must be like. */
public final class PinRules {
    /** Shortest PIN in bytes. */
    public static final int MIN_PIN = 4;

    /** Longest PIN in bytes. */
    public static final int MAX_PIN = 255;

    /** Of which the names of users are made ({@link Holder#named}). */
    private static final String NAME_LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789._-";

    private PinRules() {}

    /**
     * Refuses what cannot be the PIN of a role itself. With a name before it ({@code alice:1234}) it would be of no use from the
     * day on which somebody has that name.
     *
     * @throws HsmException PIN_LEN_RANGE, PIN_INVALID
     */
    public static void requireRolePin(SecretBytes pin) {
        requireLength(pin);
        if (pin.beginsWith(character -> NAME_LETTERS.indexOf(character) >= 0, ':')) {
            throw Fault.PIN_INVALID.because(
                    "a PIN that begins with a name and a colon would be read as a named user's PIN (alice:PIN): choose another");
        }
    }

    /**
     * Refuses a PIN of a length that none has.
     *
     * @throws HsmException PIN_LEN_RANGE
     */
    public static void requireLength(SecretBytes pin) {
        if (pin.length() < MIN_PIN || pin.length() > MAX_PIN) {
            throw Fault.PIN_LEN_RANGE.because("a PIN must have " + MIN_PIN + " to " + MAX_PIN + " bytes");
        }
    }
}
