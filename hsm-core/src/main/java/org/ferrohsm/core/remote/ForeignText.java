// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.remote;

/** Lays out a text that may quote another program, whose line breaks and punctuation are not known. It changes no word. */
public final class ForeignText {
    private ForeignText() {}

    public static String onOneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    public static String withFullStop(String text) {
        return text.endsWith(".") ? text : text + ".";
    }
}
