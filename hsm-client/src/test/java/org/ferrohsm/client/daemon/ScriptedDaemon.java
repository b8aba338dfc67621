// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.ferrohsm.wire.Call;

/** Something at a socket that answers each request with the next bytes of a script, and hangs up after the last. */
final class ScriptedDaemon implements AutoCloseable {
    private final ServerSocketChannel listener;
    private final int version;
    private final Deque<byte[]> script;

    ScriptedDaemon(Path socket, int version, List<byte[]> script) throws IOException {
        this.listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        this.version = version;
        this.script = new ArrayDeque<>(script);
        Thread thread = new Thread(this::serve, "scripted daemon");
        thread.setDaemon(true);
        thread.start();
    }

    /** A whole message. */
    static byte[] message(int id, String signature, byte... parts) {
        byte[] head = head(id, signature);
        byte[] message = Arrays.copyOf(head, head.length + parts.length);
        System.arraycopy(parts, 0, message, head.length, parts.length);
        return message;
    }

    static byte[] ok(Call call, byte... parts) {
        return message(call.id(), call.response(), parts);
    }

    private static byte[] head(int id, String signature) {
        return ByteBuffer.allocate(8 + signature.length())
                .putInt(id)
                .putInt(signature.length())
                .put(signature.getBytes(StandardCharsets.US_ASCII))
                .array();
    }

    private void serve() {
        try (SocketChannel client = listener.accept()) {
            DataInputStream in = new DataInputStream(Channels.newInputStream(client));
            DataOutputStream out = new DataOutputStream(Channels.newOutputStream(client));
            in.readByte();
            out.writeByte(version);
            byte[] next = script.poll();
            while (next != null) {
                int number = in.readInt();
                in.readInt();
                in.readNBytes(in.readInt());
                out.writeInt(number);
                out.write(next);
                next = script.poll();
            }
        } catch (IOException e) {
            // The client has hung up first, as it may.
            script.clear();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
