// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.ferrohsm.client.daemon.Notice;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Remote;
import org.ferrohsm.wire.WireReader;

/** One connection to a relay, for one call at a time. */
final class Connection implements AutoCloseable {
    /** After this long, a firewall may have forgotten the connection. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    private final TlsLink link;
    private final LongSupplier nanos;
    private int number;
    private boolean sent;
    private Deadline trusted;

    Connection(TlsLink link, LongSupplier nanos) {
        this.link = link;
        this.nanos = nanos;
        this.trusted = Deadline.after(QUIET, nanos);
    }

    List<X509Certificate> chain() throws IOException {
        return link.chain();
    }

    /** From now on, nothing waits beyond this. */
    void limit(Deadline limit) {
        link.limit(limit);
    }

    /** Whether its last answer is so old that it may be dead without anybody knowing. */
    boolean isQuiet() {
        return trusted.hasPassed();
    }

    /**
     * Makes sure that the node is there, so that the next call is not left in doubt.
     *
     * @throws IOException if the node has said goodbye, has closed the connection, or does not answer after a long pause
     */
    void check() throws IOException {
        skipBeats();
        if (isQuiet()) {
            exchange(Request.of(Call.C_GetInfo, out -> {}), 0, () -> false).close();
            skipBeats();
        }
    }

    private void skipBeats() throws IOException {
        boolean open = TlsCode.run(() -> {
            while (link.hasInput()) {
                if (!Arrays.equals(link.read(Remote.HEADER), new byte[Remote.HEADER])) {
                    return false;
                }
            }
            return true;
        });
        if (!open) {
            throw new IOException("the node closed the connection");
        }
    }

    /** Whether the last request was sent whole, and so may have run. */
    boolean hasSent() {
        return sent;
    }

    /**
     * Sends a request, and waits for as long as the node beats, unless it is {@code overdue}.
     *
     * @throws IOException if no answer comes, or one that cannot be read
     */
    Answer exchange(Request request, int flags, BooleanSupplier overdue) throws IOException {
        Answer answer = roundTrip(request, flags, overdue);
        while (answer.isNotice()) {
            Notice.log(answer.read(Call.C_Notice, WireReader::text));
            answer = roundTrip(Request.of(Call.C_Notice, out -> {}), flags, overdue);
        }
        return answer;
    }

    private Answer roundTrip(Request request, int flags, BooleanSupplier overdue) throws IOException {
        return TlsCode.run(() -> {
            number = number == -1 ? 1 : number + 1;
            ByteBuffer header = ByteBuffer.allocate(Remote.HEADER + 1);
            header.putInt(number).putInt(1).putInt(request.length()).put((byte) flags);
            sent = false;
            link.write(header.flip(), request.bytes());
            sent = true;
            while (true) {
                ByteBuffer got = ByteBuffer.wrap(link.read(Remote.HEADER));
                if (!got.equals(ByteBuffer.allocate(Remote.HEADER))) {
                    return answer(got.getInt(), got.getInt(), got.getInt());
                }
                if (overdue.getAsBoolean()) {
                    throw new SocketTimeoutException("the node takes too long to answer");
                }
            }
        });
    }

    private Answer answer(int of, int options, int length) throws IOException {
        if ((of != number && of != 0)
                || Integer.compareUnsigned(options, Remote.LONGEST_ANSWER) > 0
                || Integer.compareUnsigned(length, Remote.LONGEST_ANSWER) > 0) {
            throw new IOException("this is not the port of serve.listen-remote");
        }
        try {
            Answer answer = new Answer(link.read(options), link.read(length));
            if (of == 0) {
                close();
                if (!answer.report().has(Remote.NOT_RUN)) {
                    throw new IOException("the node sent an answer that was not asked for");
                }
            }
            trusted = Deadline.after(QUIET, nanos);
            return answer;
        } catch (HsmException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        link.close();
    }
}
