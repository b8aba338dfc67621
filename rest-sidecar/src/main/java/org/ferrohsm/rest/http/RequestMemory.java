// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

/** What one request holds of its caller's {@link Account}. Only the request's own thread uses it. */
final class RequestMemory {
    /** Counts as part of the connection, so that small calls are never refused because of others' large ones. */
    static final int FREE_BYTES = 8 * 1024;

    /** Lets Kubernetes' small calls pass the queue, so that they never wait for callers from the network. */
    private static final int FREE_WORK = 32 * 1024;

    /** Only a read can answer with a page of a list, whose size the request does not tell. */
    private static final int READ_FACTOR = 4;

    private final boolean isRead;
    private Account account;
    private long buffered;
    private long working;

    RequestMemory(Account account, boolean isRead) {
        this.account = account;
        this.isRead = isRead;
    }

    Account account() {
        return account;
    }

    void moveTo(Account client) {
        release();
        account = client;
    }

    /** Waits until the request has the working memory for a call, or {@code bytes} if that is more. */
    void work(long bytes) {
        long needed = Math.max(bytes, account.callBytes * (isRead ? READ_FACTOR : 1));
        if (needed > Math.max(working, FREE_WORK)) {
            rest();
            if (!account.work.acquire(needed)) {
                throw new Problem(
                        429,
                        "too-many-at-once",
                        "this call has waited 30 seconds for earlier ones to finish: make fewer at once, or raise the service's heap");
            }
            working = needed;
        }
    }

    /** Gives the working memory back. A request does so before it waits for anything that its caller controls. */
    void rest() {
        if (working > 0) {
            account.work.release(working);
            working = 0;
        }
    }

    /** Refuses a call while the client's earlier answers overdraw its share. */
    void requireRoom() {
        if (account.buffers.isOverdrawn()) {
            throw noRoom();
        }
    }

    /** Counts more bytes in buffers, or refuses them. */
    void hold(long bytes) {
        long more = charged(buffered + bytes) - charged(buffered);
        if (more > 0 && !account.buffers.tryTake(more)) {
            throw noRoom();
        }
        buffered += bytes;
    }

    long held() {
        return buffered;
    }

    /** Replaces the count. This cannot fail, because an answer must not be refused once its call has taken effect. */
    void setHeld(long bytes) {
        long more = charged(bytes) - charged(buffered);
        if (more != 0) {
            account.buffers.take(more);
        }
        buffered = bytes;
    }

    void release() {
        setHeld(0);
        rest();
    }

    private static long charged(long bytes) {
        return Math.max(0, bytes - FREE_BYTES);
    }

    private static Problem noRoom() {
        return new Problem(
                429,
                "too-many-uploads",
                "this client's bodies and unread answers fill its share of the service's memory: finish those first, or raise the service's heap");
    }
}
