// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import org.jspecify.annotations.Nullable;

/** A Unix socket that serves only this user, in plain Java. macOS uses it. */
public final class ChannelListener implements Listener {
    private static final int BACKLOG = 128;

    private final ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final UserPrincipal owner;

    /** Replaces what is at {@code path}, which must be in a private folder. The caller removes the socket. */
    public ChannelListener(Path path) throws IOException {
        try {
            Files.deleteIfExists(path);
            channel.bind(UnixDomainSocketAddress.of(path), BACKLOG);
            owner = Files.getOwner(path);
        } catch (IOException e) {
            channel.close();
            throw new IOException("cannot listen at " + path + ": " + e.getMessage(), e);
        }
    }

    @Override
    public @Nullable ClientStream accept() throws IOException {
        try {
            return ChannelStream.of(channel.accept(), owner);
        } catch (ClosedChannelException e) {
            return null;
        }
    }

    @Override
    public void stop() {
        ChannelStream.quietly(channel);
    }

    @Override
    public void close() {
        stop();
    }
}
