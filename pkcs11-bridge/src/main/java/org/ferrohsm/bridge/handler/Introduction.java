// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.handler;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.ferrohsm.core.config.CallerSettings;
import org.ferrohsm.core.fault.Fault;

/**
 * What a program says of itself in the reserved string of C_Initialize (docs/spec/wire.md, "C_Initialize"); empty where it
 * says nothing.
 *
 * @param application the program's name
 * @param instance what connections of one application have in common
 * @param purpose what it is doing, for approvers
 * @param resumes the move of a network client whose application it wants to go on with, or 0
 * @param isCommand whether it is {@code ferrohsm}, which would otherwise open the store itself
 * @param takesNotices whether it knows C_Notice
 * @param folder the token folder of the drop-in for SoftHSM2: its device, its inode and its path
 */
public record Introduction(
        String application,
        String instance,
        String purpose,
        CallerSettings settings,
        long resumes,
        boolean isCommand,
        boolean takesNotices,
        String folder) {
    private static final String OURS = "ferrohsm=";
    private static final int LONGEST_NAME = 128;
    private static final int LONGEST_INSTANCE = 64;
    private static final int LONGEST_TEXT = 16 << 10;
    private static final int LONGEST_PURPOSE = 200;

    public static Introduction of(byte[] reserved) {
        String text = new String(reserved, 0, Math.min(reserved.length, LONGEST_TEXT), StandardCharsets.UTF_8);
        int zero = text.indexOf(0);
        String lines = zero < 0 ? text : text.substring(0, zero);
        List<String> ours = lines.startsWith(OURS) ? List.of(lines.split("\n", -1)) : List.of();
        String instance = valueOf("instance=", ours);
        if (instance.length() > LONGEST_INSTANCE) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the instance in C_Initialize is longer than " + LONGEST_INSTANCE + " characters");
        }
        return new Introduction(
                printable(valueOf("application=", ours), LONGEST_NAME),
                instance,
                printable(valueOf("purpose=", ours), LONGEST_PURPOSE),
                CallerSettings.ofLines(ours),
                move(valueOf("resume=", ours)),
                valueOf("command=", ours).equals("1"),
                valueOf("notices=", ours).equals("1"),
                valueOf("folder=", ours));
    }

    /** The name that the audit records give to the program. */
    public String program() {
        return "pkcs11 " + (application.isEmpty() ? "?" : application);
    }

    /** Returns whether it calls itself the command or the HTTP service. */
    boolean isOwnProgram() {
        return isCommand || application.equals("cli") || application.equals("serve");
    }

    private static String valueOf(String key, List<String> lines) {
        String value = "";
        for (String line : lines) {
            value = line.startsWith(key) ? line.substring(key.length()) : value;
        }
        return value;
    }

    private static long move(String text) {
        try {
            return text.isEmpty() ? 0 : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw Fault.ARGUMENTS_BAD.because("the move to resume is not a number", e);
        }
    }

    /** A program chooses these texts: it must not forge lines or fill records. */
    private static String printable(String text, int longest) {
        return text.substring(0, Math.min(text.length(), longest))
                .replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}\\x{2028}\\x{2029}]", "?");
    }
}
