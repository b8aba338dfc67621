// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.util.concurrent.Semaphore;

/**
 * What all callers of a service share. Memory is counted in two parts. Buffers hold bodies and answers for as long as a caller
 * takes over them, so a call that finds no room is refused. Working memory is held only while the service itself is busy, so a call can
 * wait for it.
 */
public final class Capacity {
    /** A message to the daemon has 64 MiB in all. */
    private static final int MAX_UPLOAD = 63 << 20;

    /** With a large heap, more would only move the load to the daemon. */
    private static final long MAX_BUFFERS = 512 << 20;

    /** The working memory of a client's call, unless its body needs more. */
    private static final long CALL_BYTES = 4 << 20;

    private final SharedPool requests;
    private final SharedPool waits;
    private final SharedPool buffers;
    private final int workKib;
    private final Semaphore work;
    private final int largestUpload;

    /** The part of {@code heap} that is not shared out here is for the connections, and for the service's own state. */
    public Capacity(int connections, long heap) {
        requests = new SharedPool(connections);
        waits = new SharedPool(connections / 2);
        buffers = new SharedPool(Math.min(heap / 10 * 3, MAX_BUFFERS));
        workKib = (int) Math.min(heap / 3 / 1024, Integer.MAX_VALUE);
        work = new Semaphore(workKib, true);
        largestUpload = (int) Math.min(heap / 8, MAX_UPLOAD);
    }

    /** The most bytes that a body can have if it is needed whole. */
    public int largestUpload() {
        return largestUpload;
    }

    public Account newClient() {
        return account(CALL_BYTES);
    }

    /** For all callers of a server who have not been identified. Their calls need no working memory except to parse what they send. */
    Account newAnonymous() {
        return account(0);
    }

    private Account account(long callBytes) {
        return new Account(
                requests.newShare(), waits.newShare(), buffers.newShare(), new WorkingMemory(work, workKib), callBytes);
    }
}
