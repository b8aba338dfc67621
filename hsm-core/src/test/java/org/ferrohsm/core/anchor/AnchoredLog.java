// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.AuditSettings;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.LogKey;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditOrigin;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.remote.AccessKey;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenStore;

/** A log in memory whose checkpoints go to anchors. */
final class AnchoredLog implements AutoCloseable {
    final Engines engines = new Engines();
    final Path folder;
    final Anchoring anchoring;
    final Checkpoints checkpoints;
    final AuditLog log;
    volatile int daysAhead;
    private final AuditSettings auditSettings;
    private final String places;
    final TokenStore store = Stores.open("memory:");

    AnchoredLog(Path folder, String places) {
        this(folder, places, 100, Anchoring.WhenAway.CONTINUE);
    }

    AnchoredLog(Path folder, String places, int spool, Anchoring.WhenAway whenAway, Anchor... others) {
        this.folder = folder;
        this.places = places;
        auditSettings = new AuditSettings(
                new LogKey(SecretBytes.adopt(new byte[32])),
                new AuditOrigin("node-1", new UUID(0, 1), "test"),
                ((InstantSource) () -> Instant.now().plus(Duration.ofDays(daysAhead))).withZone(ZoneOffset.UTC),
                System::nanoTime,
                new SecureRandom(),
                folder,
                FailureLog.NONE);
        log = AuditLog.open(store, auditSettings);
        anchoring = new Anchoring(
                store,
                log,
                auditSettings,
                engines,
                Stream.concat(Stream.of(others), Anchors.of(List.of(places.split("\\s+", -1)), settings()).stream())
                        .toList(),
                spool,
                whenAway);
        checkpoints = new Checkpoints(store, log, auditSettings, engines, anchoring);
    }

    AnchoredLog(Path folder, Anchor... anchors) {
        this(folder, "", 100, Anchoring.WhenAway.CONTINUE, anchors);
    }

    /** What another program on the same store has. */
    Anchoring again() {
        return new Anchoring(
                store,
                log,
                auditSettings,
                engines,
                Anchors.of(List.of(places.split("\\s+", -1)), settings()),
                100,
                Anchoring.WhenAway.CONTINUE);
    }

    /** What another node of the same store has. */
    Anchoring node(Anchor anchor) {
        return new Anchoring(store, log, auditSettings, engines, List.of(anchor), 100, Anchoring.WhenAway.CONTINUE);
    }

    AnchorSettings settings() {
        return new AnchorSettings(
                folder.resolve("receipts"),
                "",
                () -> folder.resolve("s3.key"),
                file -> () -> new AccessKey("ASIAROLE", "temporary", "session"),
                "us-east-1",
                30,
                Proxies.NONE,
                engines,
                Clock.systemUTC());
    }

    /** Adds records and makes a checkpoint of them. */
    SignedNote grow(int records) {
        log.append(Collections.nCopies(
                records,
                AuditEvent.of(AuditAction.LOGIN).actor("user").session(1).build()));
        return checkpoints.make();
    }

    /** A genuine checkpoint of records that this log does not have. */
    SignedNote checkpointOfAnotherBranch() {
        try (TokenStore copy = Stores.open("memory:")) {
            store.read(from -> copy.write(to -> {
                from.entryNames(Scopes.STORE)
                        .forEach(name -> to.putEntry(
                                Scopes.STORE,
                                name,
                                from.entry(Scopes.STORE, name).orElseThrow()));
                from.audit(0, 100_000).forEach(to::appendAudit);
                return true;
            }));
            try (AuditLog other = AuditLog.open(copy, auditSettings)) {
                other.append(
                        Collections.nCopies(5, AuditEvent.of(AuditAction.LOGOUT).build()));
                return new Checkpoints(copy, other, auditSettings, engines, (tx, note) -> {}).make();
            }
        }
    }

    /** Whether a key can still be used. */
    boolean isRunning() {
        try {
            log.append(AuditEvent.of(AuditAction.SIGN).build());
            return true;
        } catch (HsmException e) {
            return false;
        }
    }

    /** Delivers to the only anchor, which takes everything. */
    void deliver() {
        Anchoring.Status status = anchoring.deliver().get(0);
        assertEquals(null, status.problem());
        assertEquals(0, status.pending());
    }

    /** Delivers to the only anchor, which is away; tells how it fares. */
    Anchoring.Status fail() {
        Anchoring.Status status = anchoring.deliver().get(0);
        assertEquals(true, status.problem() != null, "the anchor took it");
        return status;
    }

    /** The names of all records' operations. */
    List<String> operations() {
        return store.read(tx -> tx.audit(0, 100_000)).stream()
                .map(row -> AuditRecord.parse(row.record()).event().operation())
                .toList();
    }

    static long size(SignedNote note) {
        try {
            return Checkpoint.parse(note.text()).size();
        } catch (NoteException e) {
            throw new AssertionError(e);
        }
    }

    /** The only receipt of a kind for a checkpoint. */
    Path receipt(SignedNote note, String kind) throws IOException {
        String name = String.format("%020d.%s", size(note), kind);
        try (var files = Files.walk(folder.resolve("receipts"))) {
            return files.filter(file -> file.getFileName().toString().equals(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Override
    public void close() {
        anchoring.close();
        log.close();
        store.close();
    }
}
