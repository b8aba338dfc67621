// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * Quotes and truncates text from users for display to approvers. Long text is truncated because a request that is too
 * long could not be read back. A truncated text is followed by the digest of the whole text, so that two different
 * texts never look the same.
 */
public final class ShownText {
    private static final int LONGEST_NAME = 200;
    private static final int DIGEST_BYTES = 16;

    /** The bytes of the length limit that are reserved for the digest after a truncated text. */
    private static final int NOTE_BYTES = 64;

    private ShownText() {}

    /**
     * Puts a name in double quotes, and truncates it if it is long. Double quotes inside the name become single quotes,
     * so that the name cannot close the quotation.
     */
    public static String quoted(String name) {
        return quoted(name, LONGEST_NAME);
    }

    /** Quotes a name as {@link #quoted(String)} does, with a limit of {@code longest} bytes of UTF-8. */
    public static String quoted(String name, int longest) {
        String shown = head(name, longest).replace('"', '\'');
        return '"' + shown + '"' + note(shown, name);
    }

    /** Truncates a text to at most {@code longest} bytes of UTF-8, and adds no quotes. */
    public static String cut(String text, int longest) {
        String shown = head(text, longest);
        return shown + note(shown, text);
    }

    private static String head(String text, int longest) {
        byte[] bytes = text.getBytes(UTF_8);
        if (bytes.length <= longest) {
            return text;
        }
        int end = longest - NOTE_BYTES;
        while ((bytes[end] & 0xC0) == 0x80) {
            end--;
        }
        return new String(bytes, 0, end, UTF_8) + "\u2026";
    }

    private static String note(String shown, String whole) {
        return shown.equals(whole)
                ? ""
                : " (in full, SHA-256 "
                        + HexFormat.of().formatHex(HostJce.sha256().digest(whole.getBytes(UTF_8)), 0, DIGEST_BYTES)
                        + ")";
    }
}
