// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * Text from users as approvers see it. A request that is too long could not be read again, so a long text is cut. It then ends with
 * its digest, so that no two texts read alike.
 */
public final class ShownText {
    private static final int LONGEST_NAME = 200;
    private static final int DIGEST_BYTES = 16;

    /** What the note on a cut text takes of the limit. */
    private static final int NOTE_BYTES = 64;

    private ShownText() {}

    /** A name that ends where its quotes do. */
    public static String quoted(String name) {
        return quoted(name, LONGEST_NAME);
    }

    /** Like {@link #quoted(String)}, with another limit, in bytes of UTF-8. */
    public static String quoted(String name, int longest) {
        String shown = head(name, longest).replace('"', '\'');
        return '"' + shown + '"' + note(shown, name);
    }

    /** A text without quotes, in at most so many bytes of UTF-8. */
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
