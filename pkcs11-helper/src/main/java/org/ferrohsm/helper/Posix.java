// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import jnr.constants.platform.Errno;
import jnr.constants.platform.OpenFlags;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Pointer;
import jnr.ffi.Runtime;

/** This process's files and pipes, read and written without a copy on Java's heap. */
final class Posix {
    static final int STDIN = 0;

    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int PR_SET_DUMPABLE = 4;

    private final LibC libc;
    private final int output;

    private Posix(LibC libc, int output) {
        this.libc = libc;
        this.output = output;
    }

    /** Keeps debuggers and core dumps away from this process, and whatever the module prints out of its answers. */
    static Posix isolate() {
        // Before glibc 2.34, dlopen is in a library of its own.
        LibC libc = LibraryLoader.create(LibC.class)
                .library("libc.so.6")
                .library("libdl.so.2")
                .failImmediately()
                .load();
        int output = libc.dup(STDOUT);
        if (output < 0 || libc.dup2(STDERR, STDOUT) < 0) {
            throw new HelperException(
                    "cannot redirect standard output: " + lastError().description());
        }
        libc.prctl(PR_SET_DUMPABLE, 0);
        return new Posix(libc, output);
    }

    LibC libc() {
        return libc;
    }

    /** A descriptor, or a negative number if the file cannot be read. */
    int openToRead(Pointer path) {
        return libc.open(path, OpenFlags.O_RDONLY.intValue() | OpenFlags.O_CLOEXEC.intValue());
    }

    /** Reads {@code length} bytes, or fewer if the input ends or fails, and returns their number. */
    long read(int descriptor, Pointer buffer, long length) {
        long done = 0;
        while (done < length) {
            long count = libc.read(descriptor, buffer.slice(done), length - done);
            if (count == 0 || (count < 0 && lastError() != Errno.EINTR)) {
                break;
            }
            done += Math.max(count, 0);
        }
        return done;
    }

    /** Writes to the process that started this one. */
    void answer(Pointer data, long length) {
        long done = 0;
        while (done < length) {
            long count = libc.write(output, data.slice(done), length - done);
            if (count < 0 && lastError() != Errno.EINTR) {
                throw new HelperException(
                        "cannot write the answer: " + lastError().description());
            }
            done += Math.max(count, 0);
        }
    }

    private static Errno lastError() {
        return Errno.valueOf(Runtime.getSystemRuntime().getLastError());
    }
}
