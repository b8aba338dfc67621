// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * Brings a failed self-test into the audit log. A process that computes wrongly could damage the log, so it only leaves a
 * note, which the next one records.
 */
record FailedSelfTests(HsmConfig config, Clock clock) {
    private static final int MAX_BYTES = 16_384;

    /** Adds a line with the time and what has failed. */
    void note(String failure) {
        String line = clock.instant().truncatedTo(ChronoUnit.SECONDS) + " " + failure + "\n";
        try {
            Optional<Path> file = file();
            if (file.isPresent()) {
                Files.createDirectories(file.get().toAbsolutePath().resolveSibling(""));
                Files.writeString(file.get(), line, CREATE, APPEND, SYNC, NOFOLLOW_LINKS);
            }
        } catch (IOException | HsmException e) {
            // Every caller is told of the failure itself, which this one must not hide.
        }
    }

    /** Records the notes of earlier processes, and then deletes them. */
    void recordIn(AuditLog log) {
        try {
            Optional<Path> file = file().filter(path -> Files.isRegularFile(path, NOFOLLOW_LINKS));
            if (file.isPresent()) {
                try (InputStream in = Files.newInputStream(file.get())) {
                    new String(in.readNBytes(MAX_BYTES), UTF_8).lines().forEach(line -> log.append(event(line)));
                }
                Files.deleteIfExists(file.get());
            }
        } catch (IOException | HsmException e) {
            // The notes stay for the next process. A full disk must not keep the store from opening.
        }
    }

    private static AuditEvent event(String line) {
        String[] words = line.split(" ", 2);
        return AuditEvent.of(AuditAction.SELF_TEST)
                .failed(Fault.DEVICE_ERROR)
                .detail("failed-at", words[0])
                .detail("reason", words[words.length - 1])
                .build();
    }

    private Optional<Path> file() {
        return config.isStoreRemote()
                ? Optional.of(config.nodeFolder().resolve("failed-self-tests"))
                : config.storeFile().map(store -> Path.of(store + "-failed-self-tests"));
    }
}
