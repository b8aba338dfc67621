// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The daemon's system calls, in {@code libferrohsm-platform.so} (pkcs11-native/src/platform*.c). A result below 0 is the
 * negative of an errno.
 */
public final class LibC {
    /** What some calls answer that did not fail. */
    static final int EAGAIN = 11;

    static final int EMSGSIZE = 90;
    static final int ECANCELED = 125;

    private static final int CLOCK_BOOTTIME = 7;
    private static final LibC LOADED = new LibC();

    static {
        String folder = System.getProperty("ferrohsm.native.dir", "../pkcs11-native/target");
        System.load(Path.of(folder, "libferrohsm-platform.so").toAbsolutePath().toString());
    }

    private LibC() {}

    /** The binding, whose library is loaded with this class. */
    public static LibC load() {
        return LOADED;
    }

    /**
     * A result that is not an error.
     *
     * @throws IOException if it is one
     */
    int check(int result, String what) throws IOException {
        if (result < 0) {
            throw new IOException(what + ": " + explain(-result));
        }
        return result;
    }

    /** Nanoseconds since the machine started, including the time that it was suspended. */
    public long bootNanos() {
        return clockNanos(CLOCK_BOOTTIME);
    }

    /** A path as the system has it. */
    static byte[] bytes(Object path) {
        return path.toString().getBytes(StandardCharsets.UTF_8);
    }

    native int threadClock();

    native long clockNanos(int clock);

    native int listen(byte[] path, int mode);

    native int listenAgain(int fd);

    native int connect(byte[] path, boolean datagrams);

    native int bell();

    native int ring(int bell);

    native int accept(int listener, int bell);

    native int receive(int fd, ByteBuffer into, int at, int length, boolean waits);

    native int send(int fd, ByteBuffer from, int at, int length);

    native boolean hasEnded(int fd);

    native int awaitInput(int fd, int seconds);

    native int timeout(int fd, int seconds);

    native long[] peer(int fd);

    native int shutdown(int fd, boolean both);

    native int close(int fd);

    native long user();

    native long userNamed(byte[] name);

    native long groupNamed(byte[] name);

    native String explain(int error);

    native long lockLimit();

    native int lockMemory();

    native int forbidCoreFiles();

    native int forbidDebuggers();

    native int hideFromDumps();

    native int openForReading(byte[] path);

    native int sendWith(int fd, ByteBuffer from, int at, int length, int descriptor);

    native @Nullable ByteBuffer lockedPage();

    native int createMailbox();

    native long mapMailbox(int fd);

    native void unmapMailbox(long address, boolean frees);

    native boolean awaitRequest(long address, long nanos);

    native int takeRequest(long address, ByteBuffer into, int at);

    native int postAnswer(long address, ByteBuffer from, int at, int length);
}
