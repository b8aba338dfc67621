// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Suspends and resumes a process that a test started, on Linux. */
public final class Signals {
    private Signals() {}

    /** Waits for every thread: the others run on until the one that takes the signal is scheduled. */
    public static void freeze(long pid) {
        run("kill -STOP $0 && while grep -qs '^State:.[^T]' /proc/$0/task/*/status; do :; done", pid);
    }

    public static void resume(long pid) {
        run("kill -CONT $0", pid);
    }

    private static void run(String script, long pid) {
        try {
            Process shell = new ProcessBuilder("timeout", "60", "sh", "-c", script, Long.toString(pid)).start();
            assertEquals(0, shell.onExit().join().exitValue(), script);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
