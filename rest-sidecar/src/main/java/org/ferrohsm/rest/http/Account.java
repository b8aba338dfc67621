// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

/** One client's shares of the {@link Capacity}. */
public final class Account {
    final SharedPool.Share requests;
    final SharedPool.Share waits;
    final SharedPool.Share buffers;
    final WorkingMemory work;
    final long callBytes;

    Account(
            SharedPool.Share requests,
            SharedPool.Share waits,
            SharedPool.Share buffers,
            WorkingMemory work,
            long callBytes) {
        this.requests = requests;
        this.waits = waits;
        this.buffers = buffers;
        this.work = work;
        this.callBytes = callBytes;
    }
}
