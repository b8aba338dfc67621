// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.primitive;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.ferrohsm.core.fault.Fault;

/**
 * Argon2id (RFC 9106, version 1.3) by the system's libargon2 where {@code -Dferrohsm.native.dir} has our library to it, else
 * by Bouncy Castle, which takes a second for the first PIN of a process.
 */
public final class Argon2id {
    /** Whether libargon2 computes. */
    static final boolean IS_NATIVE = load();

    /** ARGON2_MEMORY_ALLOCATION_ERROR of argon2.h. */
    private static final int NO_MEMORY = -22;

    private static final AtomicBoolean TESTED = new AtomicBoolean();

    private Argon2id() {}

    private static boolean load() {
        String folder = System.getProperty("ferrohsm.native.dir");
        if (folder == null) {
            return false;
        }
        try {
            System.load(
                    Path.of(folder, "libferrohsm-argon2.so").toAbsolutePath().toString());
            return true;
        } catch (UnsatisfiedLinkError e) {
            // Without libargon2, and in a second class loader, which may not have a library that the first one has.
            return false;
        }
    }

    /**
     * Hashes {@code pin} into {@code hash}.
     *
     * @throws org.ferrohsm.core.fault.HsmException HOST_MEMORY if there is too little for that cost
     */
    public static void hash(byte[] pin, byte[] salt, PinCost cost, byte[] hash) {
        if (!TESTED.get() && !PrimitiveChecks.argon2id()) {
            throw Fault.DEVICE_ERROR.because(
                    "Argon2id gave a wrong result in a self-test, so no PIN or passphrase can be used: check this machine and its libargon2");
        }
        TESTED.set(true);
        untested(pin, salt, cost, hash);
    }

    static void untested(byte[] pin, byte[] salt, PinCost cost, byte[] hash) {
        if (!IS_NATIVE) {
            inJava(pin, salt, cost, hash);
            return;
        }
        int error = compute(cost.memoryKib(), cost.passes(), cost.lanes(), pin, salt, hash);
        if (error == NO_MEMORY) {
            throw Fault.HOST_MEMORY.because("not enough memory: hashing a PIN takes " + cost.memoryKib() + " KiB");
        }
        if (error != 0) {
            throw Fault.GENERAL_ERROR.because("libargon2 failed with error " + error);
        }
    }

    public static void inJava(byte[] pin, byte[] salt, PinCost cost, byte[] hash) {
        Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
        argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(cost.memoryKib())
                .withIterations(cost.passes())
                .withParallelism(cost.lanes())
                .withSalt(salt)
                .build());
        try {
            argon2.generateBytes(pin, hash);
        } catch (OutOfMemoryError e) {
            throw Fault.HOST_MEMORY.because(
                    "not enough memory: hashing a PIN takes " + cost.memoryKib() + " KiB of Java heap; raise -Xmx", e);
        }
    }

    private static native int compute(int memoryKib, int passes, int lanes, byte[] pin, byte[] salt, byte[] hash);
}
