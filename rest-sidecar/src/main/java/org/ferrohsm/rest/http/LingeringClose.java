// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.io.IOException;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/**
 * The end of a request whose body was not read: it discards what arrives until the caller closes. Closing at once would reset the
 * connection, and a caller that is still sending would see that instead of the refusal (RFC 9112, 9.6). It has no thread while it waits,
 * and {@link WaitingConnections} limits its time.
 */
record LingeringClose(EndPoint endPoint, Callback done) implements Callback {
    private static final int BUFFER = 16 * 1024;

    /** The callback for the answer's last write. HTTP/2 ends only the stream, and needs no wait. */
    static Callback before(Callback done, Request request) {
        if (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2) {
            return done;
        }
        EndPoint endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
        // A silent caller must not keep the service from stopping.
        request.addIdleTimeoutListener(timeout -> {
            endPoint.close();
            return false;
        });
        return new LingeringClose(endPoint, done);
    }

    /** The answer is written, or more has arrived. */
    @Override
    public void succeeded() {
        try {
            endPoint.shutdownOutput();
            if (endPoint.fill(BufferUtil.allocate(BUFFER)) < 0 || !endPoint.tryFillInterested(this)) {
                done.succeeded();
            }
        } catch (IOException e) {
            done.failed(e);
        }
    }

    @Override
    public void failed(Throwable failure) {
        done.failed(failure);
    }
}
