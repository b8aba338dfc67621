// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.failure;

/**
 * Where work reports its failures. The log decides what is worth writing, so callers report every attempt. It is safe
 * for many threads, and never throws.
 */
public interface FailureLog {
    /** Writes nothing. It is for code inside another program, whose output is not ours. */
    FailureLog NONE = new FailureLog() {
        @Override
        public String failed(String work, Throwable failure) {
            return UnexpectedFailure.describe(failure);
        }

        @Override
        public void succeeded(String work) {}
    };

    /**
     * Reports that an attempt has failed.
     *
     * @param work what was attempted, such as "the backup to /mnt/backup"
     * @return what users may be told: the message of an expected failure, or the id of an {@link UnexpectedFailure}
     */
    String failed(String work, Throwable failure);

    /** Reports that an attempt has succeeded, which ends a series of failures. */
    void succeeded(String work);

    /** Tells people of something that happens once in the life of a store, such as its migration. */
    default void tell(String sentence) {}
}
