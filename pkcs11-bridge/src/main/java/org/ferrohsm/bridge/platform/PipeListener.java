// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A named pipe that only this user can open, and only on this machine. Windows uses it. */
public final class PipeListener implements Listener {
    private final String name;
    private final int stopped;
    /** There always is one, so that nobody else can take the name. */
    private int waiting;

    private boolean open = true;

    /** Fails if the name is taken: whoever has created a pipe decides who can open it. */
    public PipeListener(String name) throws IOException {
        this.name = name;
        int first = Win32.createPipe(name, true);
        if (first == -Win32.ACCESS_DENIED || first == -Win32.PIPE_BUSY) {
            throw new IOException("another program has taken the pipe " + name + ": end that program");
        }
        waiting = Win32.check(first, "cannot create the pipe " + name);
        stopped = Win32.check(Win32.createEvent(), "cannot create an event");
    }

    @Override
    public @Nullable ClientStream accept() throws IOException {
        int result = Win32.connect(waiting, stopped);
        if (result == -Win32.CANCELLED) {
            return null;
        }
        Win32.check(result, "cannot accept a connection");
        int connected = waiting;
        waiting = Win32.check(Win32.createPipe(name, false), "cannot accept a connection");
        return PipeStream.of(connected);
    }

    @Override
    public synchronized void stop() {
        if (open) {
            Win32.setEvent(stopped);
        }
    }

    @Override
    public synchronized void close() {
        if (open) {
            open = false;
            Win32.close(waiting);
            Win32.close(stopped);
        }
    }
}
