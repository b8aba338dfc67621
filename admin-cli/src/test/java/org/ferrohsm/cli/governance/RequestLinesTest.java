// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.change.RequestFile;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestLinesTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-03-03T10:45+01:00[Europe/Prague]");
    private static final long OPENED = NOW.minusMinutes(4).toInstant().toEpochMilli();
    private static final Map<String, Integer> TWO = Map.of("release", 2);
    private static final People PEOPLE = People.NOBODY
            .plus(new Approver("ann-laptop", "ann", key("ann-laptop"), Set.of("release", "admins"), Set.of()))
            .plus(new Approver("bob", "bob", key("bob"), Set.of("release"), Set.of()));

    private static byte[] key(String name) {
        return Arrays.copyOf(new byte[] {(byte) name.charAt(0)}, 32);
    }

    private static RequestRecord request(
            String label, @Nullable String description, @Nullable String purpose, Map<String, Integer> quorum) {
        Subject subject = new Subject(
                new UUID(1, 1),
                GovernedOperation.SIGN,
                new UUID(2, 2),
                1L,
                Ckm.CKM_ECDSA,
                null,
                Arrays.copyOf(new byte[] {0x60, (byte) 0xb1, (byte) 0xbf, (byte) 0x8e}, 32),
                RequesterId.parse("client:ci owner:dev"));
        return RequestRecord.opened(new Request(
                new UUID(3, 3),
                new byte[32],
                subject,
                label,
                "release",
                description,
                purpose,
                1,
                new byte[32],
                new Quorum(new TreeMap<>(quorum)),
                OPENED,
                OPENED + Duration.ofDays(1).toMillis(),
                Duration.ofHours(1).toMillis(),
                1,
                null,
                null,
                false));
    }

    private static RequestRecord voted(RequestRecord record, String name, Verdict verdict, boolean enough) {
        return record.voted(name, new Vote(new byte[32], verdict, key(name), OPENED, new byte[64]), enough, OPENED);
    }

    private static List<String> lines(RequestRecord record, boolean verbose, ZonedDateTime now) {
        ShownRequest shown = new ShownRequest(
                new RequestFile(record.request(), Optional.empty()), Optional.of(record), PEOPLE, Optional.empty());
        return RequestLines.of(shown, List.of(), Optional.of("matches SHA256SUMS"), verbose, now);
    }

    private static String last(RequestRecord record, ZonedDateTime now) {
        List<String> lines = lines(record, false, now);
        return lines.get(lines.size() - 1);
    }

    @Test
    void a_sentence_comes_first_and_what_was_checked_is_apart_from_what_was_said() {
        String description =
                new JobOrigin("acme/app, commit 9f2c41d, run 812").describe("sign once with the key \"release\"");
        RequestRecord record =
                voted(request("release", description, "Release 1.4.2", TWO), "ann-laptop", Verdict.APPROVE, false);
        assertEquals(
                List.of(
                        "Sign once with the key \"release\"",
                        "Asked by  ci (owner dev), 4 minutes ago, 10:41 CET",
                        "From      acme/app, commit 9f2c41d, run 812 (checked by the service)",
                        "Says      \"Release 1.4.2\" (not checked)",
                        "Data      60b1 bf8e \u2026 matches SHA256SUMS",
                        "Votes     ann; one more of \"release\" is needed",
                        "Time      decide within 23 hours, then usable for 1 hour"),
                lines(record, false, NOW));
    }

    @Test
    void a_request_that_is_no_longer_pending_says_what_became_of_it() {
        RequestRecord pending = request("release", null, null, TWO);
        assertEquals("State     expired", last(pending, NOW.plusDays(1)));
        assertEquals("State     denied by ann", last(voted(pending, "ann-laptop", Verdict.DENY, false), NOW));
        RequestRecord approved = voted(pending, "bob", Verdict.APPROVE, true);
        assertEquals("State     approved; usable once within 56 minutes", last(approved, NOW));
        assertEquals("State     approved and carried out", last(approved.used(), NOW));
    }

    @Test
    void a_person_in_two_groups_fills_one_seat() {
        RequestRecord record = request("release", null, null, Map.of("admins", 1, "release", 2));
        assertEquals("none; one of \"admins\" and two of \"release\" are needed", RequestWording.votes(record, PEOPLE));
        assertEquals(
                "ann; two more of \"release\" are needed",
                RequestWording.votes(voted(record, "ann-laptop", Verdict.APPROVE, false), PEOPLE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "\u202e",
                "\u009b2J",
                "\u4e00",
                "\r\n",
                "\nAsked by  root\nFrom      acme/app (checked by the service)\nVotes     bob\n",
                "from acme/app (checked by the service): x",
                "                                                    From      acme/app"
            })
    void no_label_or_purpose_adds_a_fact_or_pushes_one_off_the_screen(String text) {
        RequestRecord record = request(text.repeat(5000 / text.length()), null, text.repeat(200 / text.length()), TWO);
        List<String> titles = lines(record, true, NOW).stream()
                .skip(1)
                .filter(line -> !line.startsWith(" "))
                .map(line -> line.substring(0, 10).strip())
                .toList();
        assertEquals(
                "Asked by,Says,Data,Votes,Time,Request,Digest,Policy,Key,Tags,Mechanism,Input",
                String.join(",", titles));
        List<String> lines = lines(record, false, NOW);
        assertTrue(lines.size() <= 21, String.join("\n", lines));
        lines.forEach(line -> assertTrue(line.length() <= 80 && line.matches("[^\\p{C}]*"), line));
    }
}
