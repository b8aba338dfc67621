// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Protocol;
import org.ferrohsm.wire.Report;

/** A connection to the daemon that carries a network client's frames as they are, with none of this process's rights. */
public final class RelayConnection implements AutoCloseable {
    private final Link link;

    private RelayConnection(Link link) {
        this.link = link;
    }

    /**
     * Connects to the first of the sockets that answers.
     *
     * @param address the client's, for audit records
     * @throws IOException also if the daemon is too old to confine the connection
     */
    public static RelayConnection open(List<Path> sockets, String address) throws IOException {
        Link link = connect(sockets);
        try {
            new Connection(link).call(Call.C_Remote, out -> out.text(address), in -> true);
            return new RelayConnection(link);
        } catch (HsmException e) {
            link.close();
            throw new IOException("the daemon does not accept network clients: restart it after the upgrade", e);
        } catch (UnansweredException e) {
            link.close();
            throw e;
        }
    }

    /** Whether the daemon's process runs, even if it is sealed or turns this connection away. */
    public static boolean answers(List<Path> sockets, int seconds) {
        try (Link link = connect(sockets)) {
            link.write(ByteBuffer.wrap(new byte[] {(byte) Protocol.CURRENT.version()}));
            link.awaitInput(seconds);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The client that the options of an answer to C_Attach name. */
    public static String clientIn(byte[] options) throws IOException {
        try {
            return Report.decode(options).client();
        } catch (HsmException e) {
            throw new IOException("the daemon's answer is malformed", e);
        }
    }

    private static Link connect(List<Path> sockets) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (Path socket : sockets) {
            try {
                return Link.connect(socket);
            } catch (IOException e) {
                failures.add(e);
            }
        }
        IOException none = new IOException(Link.unreachable(sockets, failures));
        failures.forEach(none::addSuppressed);
        throw none;
    }

    public void write(ByteBuffer bytes) throws IOException {
        link.write(bytes);
    }

    /** Reads at least one byte, or returns false when the time is up. */
    public boolean read(ByteBuffer into, int seconds) throws IOException {
        return link.read(into, seconds);
    }

    /** Tells the daemon to end the running call soon. Its answer can still be read. */
    public void shutdownOutput() throws IOException {
        link.shutdownOutput();
    }

    /** Whether the daemon is still connected. Only valid between calls. */
    public boolean isAlive() {
        return link.isAlive();
    }

    @Override
    public void close() throws IOException {
        link.close();
    }
}
