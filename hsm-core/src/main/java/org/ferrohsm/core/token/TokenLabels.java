// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.Spelling;

/** The rules for the label of a token. */
public final class TokenLabels {
    private static final int LABEL_BYTES = 32;

    private TokenLabels() {}

    /** Refuses a label that a token cannot have. */
    public static void requireLabel(String label) {
        if (label.getBytes(StandardCharsets.UTF_8).length > LABEL_BYTES) {
            throw Fault.ARGUMENTS_BAD.because("a label can have at most " + LABEL_BYTES + " bytes");
        }
    }

    /**
     * Refuses a label that looks like that of another token, but is not the same. PKCS#11 allows equal labels, and whoever names
     * such a token is told that there are several. With one that only looks equal, they would silently get the wrong token.
     */
    public static void requireDistinct(String label, Collection<String> others) {
        for (String other : others) {
            if (!other.equals(label) && Spelling.lookAlike(label, other)) {
                throw Fault.ARGUMENTS_BAD.because("the label " + Spelling.spelledOut(label)
                        + " looks like that of the token " + Spelling.spelledOut(other)
                        + ", but is not the same: write it exactly so to mean that token, or choose another label");
            }
        }
    }
}
