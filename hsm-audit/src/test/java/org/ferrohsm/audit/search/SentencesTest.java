// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import static org.ferrohsm.audit.search.WrittenLog.by;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AuditExport;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.Gap;
import org.ferrohsm.core.admin.AuditEvents.Outcome;
import org.ferrohsm.core.admin.AuditEvents.Topic;
import org.ferrohsm.core.admin.EventFormat;
import org.ferrohsm.core.admin.SignedData;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentencesTest {
    private static final EventFilter RELEASE = EventFilter.ALL.withKey("release");

    private WrittenLog log;

    @BeforeEach
    void open(@TempDir Path folder) {
        log = new WrittenLog(folder);
    }

    @AfterEach
    void close() {
        log.close();
    }

    private List<Event> events(EventFilter filter) {
        return WrittenLog.all(log.events(), filter, 2, false);
    }

    private List<String> sentences(EventFilter filter) {
        return events(filter).stream().map(Event::text).toList();
    }

    private void approve(int request) {
        log.ask(request, 1);
        log.vote(request, 1, "ann", AuditAction.APPROVAL_APPROVE, "pending");
        log.vote(request, 1, "bob", AuditAction.APPROVAL_APPROVE, "approved");
    }

    @Test
    void the_records_of_a_request_are_one_line_at_the_time_of_its_use() {
        log.generate(1, "release");
        approve(1);
        log.use(1, 1);

        List<Event> found = events(RELEASE.withTopic(Topic.REQUESTS));
        assertEquals(1, found.size());
        assertEquals(
                "3 March 2026 10:48 CET: ci signed with release, approved by ann and bob",
                EventFormat.SENTENCES.line(found.get(0), ZoneId.of("Europe/Berlin")));
        assertEquals(6, found.get(0).records().size());
    }

    @Test
    void a_request_that_was_not_carried_out_says_why() {
        log.generate(1, "release");
        log.ask(1, 1);
        approve(2);
        log.ask(3, 1);
        log.vote(3, 1, "ann", AuditAction.APPROVAL_APPROVE, "pending");
        log.vote(3, 1, "bob", AuditAction.APPROVAL_DENY, "denied");
        approve(4);
        log.vote(4, 1, "ann", AuditAction.APPROVAL_REVOKE, "revoked");

        assertEquals(
                List.of(
                        "ci asked to sign with release; not decided yet",
                        "ci asked to sign with release, approved by ann and bob; not carried out yet",
                        "ci asked to sign with release, approved by ann; denied by bob",
                        "ci asked to sign with release, approved by bob; revoked by ann"),
                sentences(RELEASE.withTopic(Topic.REQUESTS)));
        assertEquals(
                List.of(WrittenLog.id(4), WrittenLog.id(3)),
                log.events().pastRequests(WrittenLog.TOKEN, Long.MAX_VALUE, 10).stream()
                        .map(event -> event.request().orElseThrow())
                        .toList());
    }

    @Test
    void a_lease_has_its_count_and_its_failures_are_an_event_of_their_own() {
        log.generate(1, "release");
        log.closeLease("ann", 1, log.openLease("ann", 1), 415, 3);
        log.closeLease("bob", 1, log.openLease("bob", 1), 1, 1);
        log.openLease("eve", 1);

        assertEquals(
                List.of(
                        "ann signed with release 412 times",
                        "ann failed to sign with release 3 times",
                        "bob failed to sign with release",
                        "eve signed with release (not counted yet, at most 100,000 times)"),
                sentences(RELEASE.withTopic(Topic.USES)));
        assertEquals(2, events(RELEASE.withOutcome(Outcome.FAILED)).size());
    }

    @Test
    void copies_that_are_not_stored_are_called_session_copies() {
        long lease = log.add(copying(AuditAction.KEY_USE_OPEN).detail("uses", 100_000));
        log.add(copying(AuditAction.KEY_USE_CLOSE).detail("lease", lease).detail("uses", 2));

        assertEquals(
                List.of("ann made a session copy of an object 2 times"),
                sentences(EventFilter.ALL.withTopic(Topic.USES)));
    }

    private static AuditEvent.Builder copying(AuditAction part) {
        return by("ann", part, 0).object(WrittenLog.TOKEN, 0).detail("operation", "OBJECT_COPY");
    }

    @Test
    void a_label_finds_every_key_that_has_had_it() {
        log.generate(1, "release");
        log.add(by("ann", AuditAction.SIGN, 1));
        log.add(by("ann", AuditAction.OBJECT_CHANGE, 1).label("former"));
        log.add(by("ann", AuditAction.OBJECT_DESTROY, 1));
        log.generate(2, "release");
        log.generate(3, "release-notes");
        log.add(by("ann", AuditAction.OBJECT_DESTROY, 4).label("release@7"));
        log.add(by("bob", AuditAction.SIGN, 2), by("bob", AuditAction.SIGN, 3));

        assertEquals(
                List.of(
                        "olga generated release (object 00000000)",
                        "ann signed with release (object 00000000)",
                        "ann changed former",
                        "ann destroyed former",
                        "olga generated release (object 00000000)",
                        "ann destroyed release@7",
                        "bob signed with release (object 00000000)"),
                sentences(RELEASE));
    }

    @Test
    void after_pruning_the_gap_is_named_and_what_began_before_it_is_still_told() throws IOException {
        log.generate(1, "release");
        approve(1);
        long lease = log.openLease("ann", 1);
        byte[] archive = log.prune();
        log.closeLease("ann", 1, lease, 5, 0);
        log.use(1, 1);

        assertEquals(
                List.of(
                        "ann signed with the object 00000000 5 times",
                        "ci signed with the object 00000000, approved by ann and bob"),
                sentences(EventFilter.ALL.withTopic(Topic.USES)));
        Gap gap = log.events().search(RELEASE, 0, 1, false).gap().orElseThrow();
        assertEquals(
                "Events before 3 March 2026 09:49 UTC are not shown: they have been archived, the newest in \"q1.audit\".",
                EventFormat.SENTENCES.line(gap, ZoneOffset.UTC));
        assertEquals(
                Optional.empty(),
                log.events()
                        .search(RELEASE.withPeriod(gap.until(), Long.MAX_VALUE), 0, 1, false)
                        .gap());

        List<Event> archived = new ArrayList<>();
        EventLog.read(
                AuditExport.open("q1.audit", new ByteArrayInputStream(archive)),
                events -> archived.addAll(WrittenLog.all(events, RELEASE, 10, false)));
        assertEquals(3, archived.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+A1", "-2", "@SUM(A1)", " =1", "x;=1", "x;\"=1", "\uff1d1"})
    void no_cell_of_a_report_is_a_formula(String label) {
        log.generate(1, label);
        String line =
                EventFormat.CSV.line(events(EventFilter.ALL.withKey(label)).get(0), ZoneOffset.UTC);
        assertFalse(
                Pattern.compile("(^|[,;])[\" ]*[=+\\-@\uff1d]").matcher(line).find(), line);
    }

    @Test
    void a_label_cannot_pass_for_words_of_the_sentence() {
        log.generate(1, "a\", approved by {key} [ann]\n$1");
        Event event = events(EventFilter.ALL.withTopic(Topic.CHANGES)).get(0);
        assertEquals("olga generated \"a', approved by {key} [ann]\\u{a}$1\"", event.text());
        assertTrue(EventFormat.JSONL
                .line(event, ZoneOffset.UTC)
                .contains("\"key\":\"a\\\", approved by {key} [ann]\\u000a$1\""));
    }

    @Test
    void webhooks_do_not_tell_the_steps_of_an_applied_change() {
        log.add(
                by("olga", AuditAction.CLIENT_CHANGE, 1).detail("part-of-change", 1),
                by("olga", AuditAction.POLICY_CHANGE, 1).detail("part-of-change", 1),
                by("olga", AuditAction.PEOPLE_CHANGE, 1));
        assertEquals(
                List.of("PEOPLE_CHANGE"),
                log.events().notices(WrittenLog.TOKEN, 0, 0, Long.MAX_VALUE, 10).notices().stream()
                        .map(notice -> notice.event().action())
                        .toList());
    }

    @Test
    void the_main_events_leave_out_the_routine_but_no_failure() {
        log.generate(1, "release");
        log.add(
                by("ann", AuditAction.LOGIN, 9),
                by("eve", AuditAction.LOGIN, 9).failed(Fault.PIN_INCORRECT),
                by("ann", AuditAction.INVITATION, 9),
                by("ann", AuditAction.CHECKPOINT, 9),
                by("ann", AuditAction.KEY_STATE, 9).detail("class", "CKO_PUBLIC_KEY"),
                by("ann", AuditAction.CLOCK_SET, 9),
                by("ann", AuditAction.OBJECT_CHANGE, 1).detail("part-of-change", 1),
                by("ann", AuditAction.CHANGE_APPLY, 9),
                by("bob", AuditAction.SIGN, 1));

        assertEquals(
                List.of("KEY_GENERATE", "LOGIN", "CLOCK_SET", "CHANGE_APPLY", "SIGN"),
                events(EventFilter.ALL.withTopic(Topic.MAIN)).stream()
                        .map(Event::action)
                        .toList());
        assertEquals(
                List.of("KEY_GENERATE", "OBJECT_CHANGE", "SIGN"),
                events(RELEASE.withTopic(Topic.MAIN)).stream()
                        .map(Event::action)
                        .toList());
    }

    @Test
    void the_first_file_of_a_set_stands_for_the_others_among_the_main_events() {
        log.generate(1, "release");
        for (int position = 1; position <= 3; position++) {
            log.add(by("ci", AuditAction.SIGN, 1)
                    .detail("file", "f" + position)
                    .detail("set-position", position)
                    .detail("set-size", 1000));
        }

        List<String> main = sentences(RELEASE.withTopic(Topic.MAIN));
        assertEquals(List.of("ci signed f1 with release (file 1 of 1,000)"), main.subList(1, main.size()));
        assertEquals(3, events(RELEASE.withTopic(Topic.USES)).size());
        assertEquals(
                3,
                events(RELEASE.withTopic(Topic.MAIN).withActions(List.of("SIGN")))
                        .size());
    }

    @Test
    void a_signature_has_the_name_and_checksum_of_its_file_and_a_claim_is_told_as_one() {
        log.generate(1, "release");
        log.add(
                by("ci", AuditAction.SIGN, 1).detail("file", "a.tar").detail("sha384", "aa"),
                by("ci", AuditAction.SIGN, 1).detail("checksum", "bb"),
                by("ci", AuditAction.SIGN, 1)
                        .detail("file", "a.exe")
                        .detail("sha256", "cc")
                        .detail("claimed-sha256", "dd"),
                by("ci", AuditAction.SIGN, 1)
                        .detail("file", "a\"\u001b.exe")
                        .detail("claimed-sha256", "ee, approved by ann"));

        String claim = " with release; the requester claims that the unsigned file has the SHA-256 ";
        List<String> uses = sentences(RELEASE.withTopic(Topic.USES));
        assertEquals(
                List.of(
                        "ci signed a.tar with release; SHA-384 aa",
                        "ci signed with release; checksum bb",
                        "ci signed a.exe" + claim + "dd"),
                uses.subList(0, 3));
        assertTrue(
                uses.get(3).matches("ci signed \"a'[^\"\\p{Cc}]+\"" + claim + "\"ee, approved by ann\""), uses.get(3));
        assertEquals(
                List.of(new SignedData.Checksum("claimed-sha256", "dd"), new SignedData.Checksum("sha256", "cc")),
                SignedData.of(events(RELEASE.withTopic(Topic.USES)).get(2)).checksums());
    }

    @Test
    void the_purpose_of_a_request_is_told_with_its_signature_but_not_with_those_of_an_activation() {
        log.generate(1, "release");
        log.add(WrittenLog.about(1, by("client:ci", AuditAction.APPROVAL_REQUEST, 1))
                .detail("purpose", "a.tar")
                .detail("checksum", "aa"));
        log.vote(1, 1, "ann", AuditAction.APPROVAL_APPROVE, "approved");
        log.use(1, 1);
        log.add(WrittenLog.about(2, by("client:ci", AuditAction.APPROVAL_REQUEST, 1))
                .detail("purpose", "first.tar"));
        log.vote(2, 1, "bob", AuditAction.APPROVAL_APPROVE, "approved");
        log.add(
                WrittenLog.about(2, by("client:ci", AuditAction.SIGN, 1)).detail("checksum", "bb"),
                WrittenLog.about(2, by("client:ci", AuditAction.APPROVAL_USE, 1)));

        assertEquals(
                List.of(
                        "ci signed with release, approved by ann; the request said \"a.tar\"; checksum aa",
                        "ci signed with release, approved by bob; checksum bb"),
                sentences(RELEASE.withTopic(Topic.USES)));
    }

    @Test
    void every_action_of_the_log_has_words_of_its_own() {
        List<AuditAction> whole = Stream.of(AuditAction.values())
                .filter(action -> !action.name().matches("APPROVAL_.*|KEY_USE_.*"))
                .toList();
        whole.forEach(action -> log.add(by("ann", action, 1)));
        List<String> sentences = sentences(EventFilter.ALL.withToken(WrittenLog.TOKEN));
        assertEquals(whole.size(), sentences.size());
        assertEquals(
                List.of(),
                sentences.stream()
                        .filter(text -> text.matches(".*(performed|[\\[{]).*"))
                        .toList());
    }
}
