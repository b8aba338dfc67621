// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The daemon's side of a connection's shared memory (pkcs11-native/src/mailbox.h). For one thread, which closes it once. */
public final class Mailbox {
    /** The bytes that it occupies. */
    public static final int SIZE = 64 << 10;
    /** The longest message that fits. */
    public static final int CAPACITY = SIZE - 16;
    /** In place of a length: the request is too long, and follows on the socket. */
    public static final int ON_SOCKET = -1;

    private final LibC libc;
    private final long address;

    private Mailbox(LibC libc, long address) {
        this.libc = libc;
        this.address = address;
    }

    /** Empty if the memory cannot be mapped. */
    public static Optional<Mailbox> map(LibC libc, Descriptor memory) {
        long address = libc.mapMailbox(memory.fd());
        return address == 0 ? Optional.empty() : Optional.of(new Mailbox(libc, address));
    }

    /** Polls for a request. If none comes, the client will send one byte over the socket with the next. */
    public boolean poll(long nanos) {
        return libc.awaitRequest(address, nanos);
    }

    /** Copies the request into a direct buffer with room for {@link #CAPACITY} bytes; returns its length or {@link #ON_SOCKET}. */
    public int take(ByteBuffer into, int at) throws IOException {
        int length = libc.takeRequest(address, into, at);
        return length == -LibC.EMSGSIZE ? ON_SOCKET : libc.check(length, "cannot read shared memory");
    }

    /** Posts an answer, or only its length if it does not fit; returns whether the client must be woken. */
    public boolean post(ByteBuffer from, int at, int length) throws IOException {
        return libc.check(libc.postAnswer(address, from, at, length), "cannot write shared memory") == 1;
    }

    /** Unmaps it, after wiping it and freeing its pages if {@code frees}. */
    public void close(boolean frees) {
        // A client only looks whether the socket has ended if the daemon counts as asleep.
        poll(0);
        libc.unmapMailbox(address, frees);
    }
}
