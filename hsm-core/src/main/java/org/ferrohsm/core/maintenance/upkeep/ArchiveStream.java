// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.concurrent.ExecutionException;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.Pruning;
import org.jspecify.annotations.Nullable;

/**
 * An archive that is read while another thread writes it, so that it needs no room on the store's volume. If writing fails, so does
 * reading: a place must not take the beginning for the whole.
 */
final class ArchiveStream extends InputStream {
    private static final int BUFFER = 1 << 20;

    private final PipedInputStream pipe = new PipedInputStream(BUFFER);
    private volatile @Nullable Throwable failure;

    ArchiveStream(Pruning.Segment segment, AuditSource log) throws IOException {
        PipedOutputStream out = new PipedOutputStream(pipe);
        Thread writer = new Thread(() -> write(segment, log, out), "ferrohsm-archive");
        writer.setDaemon(true);
        writer.start();
    }

    private void write(Pruning.Segment segment, AuditSource log, OutputStream out) {
        try (out) {
            try {
                segment.write(log, out);
            } catch (IOException | RuntimeException | Error e) {
                failure = e;
            }
        } catch (IOException e) {
            // Closing a pipe does not fail.
        }
    }

    @Override
    public int read() throws IOException {
        return checked(pipe.read());
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return checked(pipe.read(into, offset, length));
    }

    private int checked(int result) throws IOException {
        Throwable cause = failure;
        if (cause != null) {
            throw new IOException(
                    "the audit log cannot be read: " + UnexpectedFailure.describe(cause),
                    new ExecutionException(cause));
        }
        return result;
    }

    /** This also ends the other thread. */
    @Override
    public void close() throws IOException {
        pipe.close();
    }
}
