// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

/** A link as people copy it from a mail or a chat. */
final class PastedLink {
    private PastedLink() {}

    /** Without the brackets and the punctuation of the sentence around it, and with its # and commas unescaped. */
    static String cleaned(String pasted) {
        return pasted.strip()
                .replaceAll("^[<(]+|[>).,;!]+$", "")
                .replace("/%23/", "/#/")
                .replaceAll("%2[Cc]", ",");
    }
}
