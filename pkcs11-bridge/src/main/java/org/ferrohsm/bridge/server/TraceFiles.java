// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.PrivateFiles;

/**
 * Writes each internal error of a private daemon to a file of its own, beside the socket. The daemon's log is not enough, because it is
 * deleted when the daemon exits, or when another takes its place.
 *
 * @param store the URL of the daemon's store
 */
record TraceFiles(Path socket, String store) {
    /** Begins the files' names. On Linux the library deletes old ones, as it does Java's crash reports (pkcs11-native/src/daemonlog.c). */
    private static final String PREFIX = "crash-log-";

    private static final Duration KEPT_FOR = Duration.ofDays(1);

    /** Writes the file of an error, in place of any earlier one with its id. The first line is that of a daemon's log. */
    void write(String id, String trace) throws IOException {
        Path folder = Objects.requireNonNull(socket.getParent());
        if (!PrivateFiles.isOwn(folder)) {
            throw new IOException(folder + " is no longer this user's private folder");
        }
        Path file = folder.resolve(
                PREFIX + PrivateDaemon.beside(socket, "-" + id + ".txt").getFileName());
        String text = ProcessHandle.current().pid() + " " + store + System.lineSeparator() + trace;
        Files.deleteIfExists(file);
        Durable.write(PrivateFiles.create(file), text.getBytes(StandardCharsets.UTF_8));
    }

    static boolean isOne(Path file) {
        return String.valueOf(file.getFileName()).startsWith(PREFIX);
    }

    /** Deletes a folder's traces that are a day old. One that cannot be deleted stays, because it must not keep a daemon from starting. */
    static void deleteOld(Path folder, Instant now) {
        PrivateDaemons.files(folder).stream()
                .filter(TraceFiles::isOne)
                .map(Path::toFile)
                .filter(file -> file.lastModified() < now.minus(KEPT_FOR).toEpochMilli())
                .forEach(File::delete);
    }
}
