// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.UUID;
import org.ferrohsm.cli.output.PlainText;

/** A version of a key that can be asked for signatures. */
record Signer(String label, long number, UUID id, String state) {
    boolean isActive() {
        return state.equals("active");
    }

    String described() {
        return "version " + number + " of " + PlainText.quoted(label);
    }
}
