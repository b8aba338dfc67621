// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** What a service manager such as systemd and this process tell each other: sd_listen_fds(3) and sd_notify(3). */
public final class ServiceManager {
    private static final int FIRST_SOCKET = 3;

    private final @Nullable LibC libc;
    private final Map<String, String> environment;

    /** Without {@code libc}, there is no manager to notify. */
    public ServiceManager(@Nullable LibC libc, Map<String, String> environment) {
        this.libc = libc;
        this.environment = environment;
    }

    /**
     * The descriptor of the listening socket that was handed over, empty if none was.
     *
     * @throws IOException if there are several
     */
    public OptionalInt socket() throws IOException {
        String self = Long.toString(ProcessHandle.current().pid());
        String count = environment.getOrDefault("LISTEN_FDS", "");
        if (count.isEmpty() || !self.equals(environment.get("LISTEN_PID"))) {
            return OptionalInt.empty();
        }
        if (!count.equals("1")) {
            throw new IOException("LISTEN_FDS is " + count + ", but the daemon listens on one socket");
        }
        return OptionalInt.of(FIRST_SOCKET);
    }

    /** Says "READY=1" and the like to a manager that wants to know. */
    public void notify(String state) throws IOException {
        String name = environment.getOrDefault("NOTIFY_SOCKET", "");
        if (name.isEmpty() || libc == null) {
            return;
        }
        byte[] text = LibC.bytes(state);
        ByteBuffer message = ByteBuffer.allocateDirect(text.length).put(text);
        int fd = libc.check(libc.connect(LibC.bytes(name), true), "cannot reach the service manager at " + name);
        try {
            libc.check(libc.send(fd, message, 0, text.length), "cannot notify the service manager");
        } finally {
            libc.close(fd);
        }
    }
}
