// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.function.Supplier;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * The right to use a key once. Whoever holds it calls {@link #used} or {@link #failed} once, after the computation and
 * before any of its output is released; if that throws, the output is wiped and the call fails with the same fault.
 */
public interface Lease {
    /**
     * Takes in what the key is used on, where somebody must have agreed to it.
     *
     * @param part a part of it, in order, not to be kept
     */
    default void bind(byte[] part) {}

    /** Like {@link #bind}, for what goes with a message but is not part of it, such as associated data. */
    default void bindAssociated(byte[] part) {}

    /** How many bytes of its input it keeps in memory. */
    default int held() {
        return 0;
    }

    /** Told before the result is computed where there are no data at all. */
    default void ofNothing() {}

    /** Whether nothing may leave before {@link #used} has returned, not even of a part. */
    default boolean withholds() {
        return false;
    }

    /**
     * Asked before each part of a result is computed. A lease that {@link #withholds} is asked once, when it has all input, and decides then.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if the use may not go on
     */
    default void goOn() {}

    /** The result, after {@link #goOn}: what {@code compute} gives, or what the same use has given before, if a policy keeps that. */
    default byte[] result(Supplier<byte[]> compute) {
        return compute.get();
    }

    /**
     * The use succeeded.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_MEMORY or DEVICE_ERROR if it cannot be recorded
     */
    void used();

    /**
     * The use failed.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_MEMORY or DEVICE_ERROR if that cannot be recorded
     */
    void failed(Fault fault);

    /** Runs a step of the use, and tells this lease if that fails. Having to wait for an approval is no failure. */
    default <T> T recordingFailure(Supplier<T> step) {
        try {
            return step.get();
        } catch (HsmException e) {
            if (e.request() == null) {
                failed(e.fault());
            }
            throw e;
        }
    }
}
