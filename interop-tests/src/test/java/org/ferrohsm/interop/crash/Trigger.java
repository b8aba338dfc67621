// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.crash;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Tells faults.c at which call to interrupt the work on the files in a folder. */
final class Trigger {
    /** In the order of faults.c. */
    enum Mode {
        STOP_BEFORE,
        STOP_HALFWAY,
        STOP_AFTER,
        DISK_FULL
    }

    private static final VarHandle INT = MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final int REMAINING = 0;
    private static final int MODE = 4;
    private static final int FOLDER = 12;
    private static final int SIZE = 4096;
    private static final int NEVER = Integer.MAX_VALUE;

    private final ByteBuffer shared;

    Trigger(Path file, Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            shared = channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE);
        }
        shared.put(FOLDER, folder.toString().getBytes(StandardCharsets.UTF_8));
        reset();
    }

    /** The next call is number 1. */
    @SuppressWarnings("EnumOrdinal")
    void arm(Mode mode, int call) {
        INT.setVolatile(shared, MODE, mode.ordinal());
        INT.setVolatile(shared, REMAINING, call);
    }

    /** Returns false, and changes nothing, if it has already fired. */
    boolean disarm() {
        int remaining;
        do {
            remaining = (int) INT.getVolatile(shared, REMAINING);
        } while (remaining > 0 && !INT.compareAndSet(shared, REMAINING, remaining, NEVER));
        return remaining > 0;
    }

    /** Lets all calls pass again. Unless it was armed, returns how many there were since the last reset. */
    int reset() {
        return NEVER - (int) INT.getAndSet(shared, REMAINING, NEVER);
    }
}
