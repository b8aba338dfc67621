// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.util.concurrent.atomic.AtomicLong;

/** An amount that several owners draw on. Each can take half of what the others leave, so something is left for the next. */
final class SharedPool {
    private final long size;
    private final AtomicLong total = new AtomicLong();

    SharedPool(long size) {
        this.size = size;
    }

    Share newShare() {
        return new Share();
    }

    /** What one owner has taken. */
    final class Share {
        private final AtomicLong own = new AtomicLong();

        boolean tryTake(long amount) {
            long mine = own.addAndGet(amount);
            long left = size - (total.addAndGet(amount) - mine);
            if (mine > (left + 1) / 2) {
                giveBack(amount);
                return false;
            }
            return true;
        }

        /** Counts what is already in use, even if that overdraws the share. */
        void take(long amount) {
            own.addAndGet(amount);
            total.addAndGet(amount);
        }

        void giveBack(long amount) {
            take(-amount);
        }

        /** An owner that has kept to its share is not overdrawn just because another has taken some more since. */
        boolean isOverdrawn() {
            long mine = own.get();
            return mine > (size + 1) / 2 || (mine > 0 && total.get() > size);
        }
    }
}
