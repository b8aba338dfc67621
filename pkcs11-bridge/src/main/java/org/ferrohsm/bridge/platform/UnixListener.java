// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/** A listening Unix socket: made here, or handed over by whoever started the process. */
public final class UnixListener implements Listener {
    private static final int LONGEST_PATH = 107;
    private static final int SOCKET_MODE = 0660;
    private static final String FOLDER_MODE = "rwxr-x---";

    private final LibC libc;
    private final int fd;
    private final int wake;
    private final @Nullable Path own;
    private boolean open = true;

    private UnixListener(LibC libc, int fd, @Nullable Path own) throws IOException {
        this.libc = libc;
        this.fd = fd;
        this.own = own;
        this.wake = libc.check(libc.bell(), "cannot create an eventfd");
    }

    /** The listening socket that this process was started with as descriptor {@code fd}. */
    public static UnixListener inherited(LibC libc, int fd) throws IOException {
        libc.check(libc.listenAgain(fd), "cannot listen at the inherited socket");
        return new UnixListener(libc, fd, null);
    }

    /**
     * A new socket at {@code path} that its user and its group may connect to, in a folder of theirs. What a daemon that
     * was killed left there is replaced.
     *
     * @throws IOException if another process listens there, or others may write to the folder
     */
    public static UnixListener bind(LibC libc, Path path) throws IOException {
        prepare(path.toAbsolutePath().getParent());
        if (Files.exists(path) && answers(libc, path)) {
            throw new IOException("a daemon is already listening at " + path);
        }
        /* Under its own name it appears when it listens, and with its mode. */
        Path fresh = path.resolveSibling(path.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        int fd = libc.check(libc.listen(address(fresh), SOCKET_MODE), "cannot listen at " + fresh);
        try {
            Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE);
            return new UnixListener(libc, fd, path);
        } catch (IOException e) {
            libc.close(fd);
            throw e;
        }
    }

    @Override
    public @Nullable UnixStream accept() throws IOException {
        int accepted = libc.accept(fd, wake);
        if (accepted == -LibC.ECANCELED) {
            return null;
        }
        return new UnixStream(libc, libc.check(accepted, "cannot accept a connection"));
    }

    /** The socket goes on to listen: a service manager may own it. */
    @Override
    public synchronized void stop() {
        if (open) {
            libc.ring(wake);
        }
    }

    /** Where it is, for people. */
    @Override
    public String toString() {
        return own == null ? "the inherited socket" : own.toString();
    }

    /** Removes the socket from the file system if it was made here. */
    @Override
    public synchronized void close() throws IOException {
        if (!open) {
            return;
        }
        open = false;
        if (own != null) {
            Files.deleteIfExists(own);
        }
        libc.close(fd);
        libc.close(wake);
    }

    private static void prepare(@Nullable Path folder) throws IOException {
        if (folder == null) {
            return;
        }
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(FOLDER_MODE));
        }
        if (Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_WRITE)) {
            throw new IOException(
                    "anyone can write to " + folder
                            + ", and could put another socket there: set daemon.socket to a path in a folder that only the daemon can write to");
        }
    }

    private static boolean answers(LibC libc, Path path) throws IOException {
        int fd = libc.connect(address(path), false);
        if (fd >= 0) {
            libc.close(fd);
        }
        return fd >= 0;
    }

    private static byte[] address(Path path) throws IOException {
        byte[] name = LibC.bytes(path);
        if (name.length > LONGEST_PATH) {
            throw new IOException("the socket's path is longer than " + LONGEST_PATH + " bytes: " + path);
        }
        return name;
    }
}
