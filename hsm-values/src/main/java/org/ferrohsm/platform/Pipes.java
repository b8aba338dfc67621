// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Set;

/** Recognises the pipes and devices that a shell names in place of a file. */
public final class Pipes {

    private static final int TYPE = 0xf000;
    private static final int PIPE = 0x1000;
    private static final int CHARACTER_DEVICE = 0x2000;
    private static final Set<String> STANDARD_INPUT = Set.of("/dev/stdin", "/dev/fd/0", "/proc/self/fd/0");
    private static final Set<String> STANDARD_OUTPUT = Set.of("-", "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1");

    private Pipes() {}

    public static boolean isStandardInput(Path path) {
        return STANDARD_INPUT.contains(path.toString());
    }

    public static boolean isStandardOutput(Path path) {
        return STANDARD_OUTPUT.contains(path.toString());
    }

    /** Whether a path stands for a file descriptor, open or not. */
    public static boolean isDescriptor(Path path) {
        return path.toString().matches("/dev/stderr|(/dev|/proc/self)/fd/\\d+");
    }

    /**
     * Whether a path names an inherited pipe, a pipe of this user, or a device such as a terminal. A link, or a pipe of somebody
     * else, does not count: it may have been put in a shared folder to catch a secret.
     */
    public static boolean isPipeOrDevice(Path path) {
        boolean isInherited = isDescriptor(path);
        LinkOption[] links = isInherited ? new LinkOption[0] : new LinkOption[] {LinkOption.NOFOLLOW_LINKS};
        try {
            int type = (int) Files.getAttribute(path, "unix:mode", links) & TYPE;
            return type == CHARACTER_DEVICE
                    || (type == PIPE
                            && (isInherited || Accounts.owning(path, links).equals(Accounts.current())));
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
