// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Named pipes, in {@code ferrohsm-platform.dll} (deploy/windows/pipe.c). A result below 0 is the negative of a Windows error code. Handles
 * have 32 significant bits.
 */
final class Win32 {
    static final int ACCESS_DENIED = 5;
    static final int BROKEN_PIPE = 109;
    static final int PIPE_BUSY = 231;
    static final int TIMEOUT = 258;
    /** The event {@code cancel} was set. */
    static final int CANCELLED = 1223;

    static {
        String folder = System.getProperty("ferrohsm.native.dir", "");
        System.load(Path.of(folder, "ferrohsm-platform.dll").toAbsolutePath().toString());
    }

    private Win32() {}

    static int check(int result, String what) throws IOException {
        if (result < 0) {
            throw new IOException(what + ": Windows error " + -result);
        }
        return result;
    }

    static native int createPipe(String name, boolean first);

    static native int createEvent();

    static native void setEvent(int event);

    static native int connect(int pipe, int cancel);

    static native int transfer(int pipe, ByteBuffer buffer, int at, int length, boolean sends, int seconds, int cancel);

    static native boolean hasEnded(int pipe, int cancel);

    static native int clientOfOwnUser(int pipe);

    static native void close(int handle);
}
