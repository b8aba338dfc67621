// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.nio.file.Path;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.WriteCheck;
import org.ferrohsm.store.api.StoreException;

/** Whether a store accepts writes, and the free space on the volume of a SQLite store. A database server watches its own. */
public final class SpaceFindings {
    private static final long MIB = 1 << 20;
    private static final long ENOUGH = 10_240 * MIB;
    private static final long NEARLY_NONE = MIB / 4;

    private SpaceFindings() {}

    /** Throws DEVICE_ERROR if the volume is full, or if the store has refused a write and still does. */
    public static void requireWritable(HsmRuntime runtime) {
        if (isFull(runtime)) {
            throw Fault.DEVICE_ERROR.because("the store's disk is full: run `ferrohsm doctor`");
        }
        try {
            runtime.writeCheck().testAfterRefusal();
        } catch (StoreException e) {
            throw unwritable(e);
        }
    }

    /** Fails as a client's call would if the store refuses writes. {@link #of} reports a full volume. */
    static void writes(Examination examination) {
        examination.askFirst(() -> {
            WriteCheck check = examination.runtime().writeCheck();
            try {
                if (examination.isThorough()) {
                    check.test();
                } else {
                    check.testAfterRefusal();
                }
            } catch (StoreException e) {
                if (!isFull(examination.runtime())) {
                    throw unwritable(e);
                }
            }
        });
    }

    private static HsmException unwritable(StoreException refusal) {
        return Fault.DEVICE_ERROR.because(
                "the store refuses writes, so no use of a key can be recorded: " + refusal.getMessage(), refusal);
    }

    /** A backup is staged beside the store, so the volume needs room for a second copy. */
    static void of(Examination examination) {
        HsmRuntime runtime = examination.runtime();
        runtime.config()
                .storeFile()
                .map(Path::toFile)
                .filter(file -> file.getTotalSpace() > 0)
                .ifPresent(file -> {
                    long free = file.getUsableSpace();
                    Level level =
                            isFull(runtime, free) ? Level.ERROR : level(free, file.getTotalSpace(), file.length());
                    examination
                            .add(
                                    FindingKind.DISK_SPACE,
                                    level,
                                    "the store has " + size(file.length()) + ", and its disk has " + size(free)
                                            + " of free space"
                                            + (level == Level.ERROR ? ": it is full, so no key can be used" : ""))
                            .advice(
                                    "enlarge the volume, or archive the log to another with `ferrohsm audit prune FILE`")
                            .command("ferrohsm audit prune FILE")
                            .measure("store_size_bytes", "The size of the store's file.", file.length())
                            .measure("store_free_bytes", "The free space on the store's volume.", free);
                });
    }

    static Level level(long free, long total, long store) {
        return free < store + Math.min(ENOUGH, total / 10) ? Level.WARNING : Level.OK;
    }

    private static boolean isFull(HsmRuntime runtime) {
        // Unlike a FileStore, this does not read the table of mounts.
        return runtime.config()
                .storeFile()
                .filter(file -> isFull(runtime, file.toFile().getUsableSpace()))
                .isPresent();
    }

    /** Archiving leaves room inside the file, which the volume does not show, so only a write can tell. */
    private static boolean isFull(HsmRuntime runtime, long free) {
        if (free >= NEARLY_NONE) {
            return false;
        }
        try {
            runtime.writeCheck().test();
            return false;
        } catch (StoreException e) {
            return e.kind() == StoreException.Kind.FULL;
        }
    }

    private static String size(long bytes) {
        if (bytes < MIB) {
            return bytes / 1024 + " KiB";
        }
        return bytes < ENOUGH ? bytes / MIB + " MiB" : bytes / (1024 * MIB) + " GiB";
    }
}
