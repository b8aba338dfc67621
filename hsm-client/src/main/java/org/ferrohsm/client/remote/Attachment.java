// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.ferrohsm.core.admin.Release;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Remote;
import org.ferrohsm.wire.Report;

/** The parts of C_Attach (docs/spec/remote.md, "The first call"). */
final class Attachment {
    /**
     * What a node says when it accepts a client.
     *
     * @param resumed whether the application is the earlier one
     */
    record Welcome(String client, String node, Instant credentialEnds, boolean resumed) {}

    /** A daemon has answered, and said no. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        private final Fault fault;
        private final String node;

        RefusedException(HsmException failure, String node) {
            super(failure.getMessage(), failure);
            this.fault = failure.fault();
            this.node = node;
        }

        Fault fault() {
            return fault;
        }

        /** The name of the node that has refused. */
        String node() {
            return node;
        }
    }

    private final String credential;
    private final byte[] introduction;
    private final long move;
    private final long count;

    Attachment(String credential, byte[] introduction, long move, long count) {
        this.credential = credential;
        this.introduction = introduction;
        this.move = move;
        this.count = count;
    }

    String credential() {
        return credential;
    }

    long move() {
        return move;
    }

    Attachment with(String renewed) {
        return new Attachment(renewed, introduction, move, count);
    }

    /**
     * Makes a new connection's first call, and closes the connection if that fails.
     *
     * @param resumes the earlier move whose application is to go on, or 0
     */
    Welcome send(Connection connection, boolean joins, long resumes, Deadline deadline) throws IOException {
        try (Request request = request(joins, resumes);
                Answer answer = connection.exchange(request, Remote.BEATS, deadline::hasPassed)) {
            Report report = answer.report();
            if (report.has(Remote.NOT_RUN)) {
                throw new IOException("the node is stopping, is full, or has no daemon: see its log");
            }
            if (!answer.isOk()) {
                throw new RefusedException(answer.failure(), report.node());
            }
            if (report.kept().isEmpty()) {
                throw new IOException("the node has a preview of FerroHSM, and this client has release "
                        + Release.CURRENT + ": upgrade the node");
            }
            return answer.read(Call.C_Attach, in -> {
                in.ulong();
                return new Welcome(
                        in.text(),
                        in.text(),
                        Instant.ofEpochSecond(Math.max(0, Math.min(in.ulong(), Instant.MAX.getEpochSecond()))),
                        report.has(Remote.RESUMED));
            });
        } catch (HsmException e) {
            connection.close();
            throw new IOException(e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private Request request(boolean joins, long resumes) {
        String lines = new String(introduction, StandardCharsets.UTF_8);
        return Request.of(Call.C_Attach, out -> {
            out.ulong(Remote.VERSION);
            out.bytes(credential.getBytes(StandardCharsets.US_ASCII));
            out.bytes((resumes == 0 ? lines : lines.replace("\0", "resume=" + resumes + "\n\0"))
                    .getBytes(StandardCharsets.UTF_8));
            out.ulong(move);
            out.ulong(count);
            out.octet(joins ? 1 : 0);
        });
    }
}
