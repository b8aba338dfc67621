// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.Pruning;
import org.jspecify.annotations.Nullable;

/**
 * An archive that is read while another thread writes it, so that it needs no room on the store's volume. If writing fails, so does
 * reading: a place must not take the beginning for the whole.
 */
final class ArchiveStream extends InputStream {
    static final String WORK = "archiving the audit log";
    private static final int BUFFER = 1 << 20;

    private final PipedInputStream pipe = new PipedInputStream(BUFFER);
    private volatile @Nullable IOException failure;

    ArchiveStream(Pruning.Segment segment, AuditSource log, FailureLog failures) throws IOException {
        PipedOutputStream out = new PipedOutputStream(pipe);
        Thread writer = new Thread(() -> write(segment, log, out, failures), "ferrohsm-archive");
        writer.setDaemon(true);
        writer.start();
    }

    private void write(Pruning.Segment segment, AuditSource log, OutputStream out, FailureLog failures) {
        try (out) {
            try {
                segment.write(log, out);
            } catch (IOException | RuntimeException | Error e) {
                // An IOException usually means only that the reader has given up.
                String why = e instanceof IOException ? e.getMessage() : failures.failed(WORK, e);
                failure = new IOException("the audit log cannot be read: " + why, e);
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
        requireIntact();
        return result;
    }

    /** Throws the failure with which the writer has ended, if it has. */
    void requireIntact() throws IOException {
        IOException known = failure;
        if (known != null) {
            throw known;
        }
    }

    /** This also ends the other thread. */
    @Override
    public void close() throws IOException {
        pipe.close();
    }
}
