// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.attribute.UserPrincipal;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/** A connection to a {@link ChannelListener}. */
final class ChannelStream implements ClientStream {
    private final SocketChannel channel;
    private final SelectionKey key;
    private final UserPrincipal owner;
    /** Java cannot peek, so {@link #hasEnded} keeps the byte that it finds. */
    private final ByteBuffer ahead = ByteBuffer.allocate(1);

    private long timeoutMillis;

    private ChannelStream(SocketChannel channel, SelectionKey key, UserPrincipal owner) {
        this.channel = channel;
        this.key = key;
        this.owner = owner;
    }

    static ChannelStream of(SocketChannel channel, UserPrincipal owner) throws IOException {
        try {
            return new ChannelStream(channel, channel.configureBlocking(false).register(Selector.open(), 0), owner);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void timeout(int seconds) {
        timeoutMillis = TimeUnit.SECONDS.toMillis(seconds);
    }

    /** Java does not tell the process. */
    @Override
    public Peer peer() throws IOException {
        UserPrincipal user =
                channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user();
        if (!user.equals(owner)) {
            throw new IOException("it comes from another user, " + user.getName());
        }
        return Peer.ofOwnUser(0);
    }

    @Override
    public int receive(ByteBuffer into) throws IOException {
        if (ahead.position() > 0) {
            into.put(ahead.flip());
            ahead.clear();
            return 1;
        }
        int count = channel.read(into);
        if (count == 0) {
            await(SelectionKey.OP_READ);
            count = channel.read(into);
        }
        return count < 0 ? END : count == 0 ? TIMEOUT : count;
    }

    @Override
    public int send(ByteBuffer from) throws IOException {
        int count = channel.write(from);
        if (count == 0) {
            await(SelectionKey.OP_WRITE);
            count = channel.write(from);
        }
        return count == 0 ? TIMEOUT : count;
    }

    private void await(int operation) throws IOException {
        key.interestOps(operation).selector().select(ready -> {}, timeoutMillis);
    }

    @Override
    public boolean hasEnded() {
        try {
            return ahead.hasRemaining() && channel.read(ahead) < 0;
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public void stop() {
        quietly(channel::shutdownInput);
        key.selector().wakeup();
    }

    @Override
    public void abort() {
        quietly(channel::shutdownOutput);
        stop();
    }

    @Override
    public void close() {
        quietly(key.selector());
        quietly(channel);
    }

    static void quietly(Closeable ending) {
        try {
            ending.close();
        } catch (IOException e) {
            // It has ended already.
        }
    }
}
