// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.AuditSettings;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.audit.log.LogKey;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.log.StoreSource;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditOrigin;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenStore;

/** A real log in memory, with a clock that advances a minute for each append, and shorthands for the product's records. */
final class WrittenLog implements AutoCloseable {
    static final UUID TOKEN = new UUID(1, 1);
    static final long START = Instant.parse("2026-03-03T09:44:00Z").toEpochMilli();

    final TokenStore store = Stores.open("memory:");
    final AtomicLong millis = new AtomicLong(START);
    final AuditSettings settings;
    final AuditLog log;

    WrittenLog(Path folder) {
        Clock clock = ((InstantSource) () -> Instant.ofEpochMilli(millis.get())).withZone(ZoneOffset.UTC);
        SecureRandom random = new SecureRandom();
        settings = new AuditSettings(
                new LogKey(SecretBytes.random(32, random)),
                new AuditOrigin("node", new UUID(2, 2), "test"),
                clock,
                () -> 0,
                random,
                folder,
                FailureLog.NONE);
        log = AuditLog.open(store, settings);
    }

    /** Has nothing in its caches, as in another process. */
    EventLog events() {
        return EventLog.of(store, new LogEntries(settings.key(), settings.random()));
    }

    long add(AuditEvent.Builder... events) {
        long first = log.append(Stream.of(events).map(AuditEvent.Builder::build).toList());
        millis.addAndGet(60_000);
        return first;
    }

    static AuditEvent.Builder by(String login, AuditAction action, int key) {
        return AuditEvent.of(action)
                .actor(new Actor("uid:990", 7, login, "test"))
                .token(TOKEN)
                .object(new UUID(3, key), 1);
    }

    void generate(int key, String label) {
        add(by("olga", AuditAction.KEY_GENERATE, key).label(label));
    }

    long openLease(String login, int key) {
        return add(by(login, AuditAction.KEY_USE_OPEN, key)
                .detail("operation", "SIGN")
                .detail("uses", 100_000));
    }

    long closeLease(String login, int key, long opening, long uses, long failures) {
        return add(by(login, AuditAction.KEY_USE_CLOSE, key)
                .detail("operation", "SIGN")
                .detail("lease", opening)
                .detail("uses", uses)
                .detail("failures", failures));
    }

    long ask(int request, int key) {
        return add(
                about(request, by("client:ci", AuditAction.APPROVAL_REQUEST, key))
                        .detail("operation", "sign")
                        .detail("requester", "client:ci owner:dev"),
                by("client:ci", AuditAction.SIGN, key)
                        .failed(Fault.FUNCTION_REJECTED)
                        .detail("request", id(request).toString()));
    }

    long vote(int request, int key, String person, AuditAction verdict, String state) {
        return add(about(request, by("", verdict, key).actor(person + "-key"))
                .detail("person", person)
                .detail("state", state));
    }

    long use(int request, int key) {
        return add(
                by("client:ci", AuditAction.SIGN, key).approvalHash(hash(request)),
                about(request, by("client:ci", AuditAction.APPROVAL_USE, key)).detail("approved-by", "ann,bob"));
    }

    static UUID id(int request) {
        return new UUID(4, request);
    }

    static AuditEvent.Builder about(int request, AuditEvent.Builder event) {
        return event.approvalHash(hash(request)).detail("request", id(request).toString());
    }

    private static byte[] hash(int request) {
        return ByteBuffer.allocate(32).putInt(request).array();
    }

    void fill(int records) {
        log.append(Collections.nCopies(
                records,
                AuditEvent.of(AuditAction.LOGIN).actor("filler").token(TOKEN).build()));
    }

    /** Archives every record so far, and returns the archive. */
    byte[] prune() throws IOException {
        Engines engines = new Engines();
        Anchoring anchoring = new Anchoring(store, log, settings, engines, List.of(), 10, Anchoring.WhenAway.CONTINUE);
        Pruning pruning = new Pruning(store, log, new Checkpoints(store, log, settings, engines, anchoring), anchoring);
        long first = store.read(Segments::first);
        Pruning.Segment segment = pruning.endSegment();
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        segment.write(new StoreSource(store, null), archive);
        byte[] last = TreeHash.leaf(
                store.read(tx -> tx.audit(segment.end() - 1, 1)).get(0).record());
        pruning.prune(new Actor("uid:0", 1, "", "test"), new Pruning.Archive("q1.audit", first, segment.end(), last));
        anchoring.close();
        return archive.toByteArray();
    }

    List<String> indexEntries() {
        return store.read(tx -> tx.entryNames(Scopes.STORE)).stream()
                .filter(name -> name.matches("audit\\.index\\.[0-9].*"))
                .toList();
    }

    static List<Event> all(EventLog events, EventFilter filter, int pageSize, boolean newestFirst) {
        List<Event> found = new ArrayList<>();
        Optional<Long> cursor = Optional.of(newestFirst ? Long.MAX_VALUE : 0);
        while (cursor.isPresent()) {
            EventPage page = events.search(filter, cursor.get(), pageSize, newestFirst);
            found.addAll(page.events());
            cursor = page.next();
        }
        return found;
    }

    @Override
    public void close() {
        log.close();
        store.close();
    }
}
