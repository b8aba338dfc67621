// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import static org.ferrohsm.audit.disclosure.Auditor.assertRefused;
import static org.ferrohsm.audit.disclosure.Auditor.day;
import static org.ferrohsm.audit.disclosure.Auditor.edited;
import static org.ferrohsm.audit.disclosure.Auditor.first;
import static org.ferrohsm.audit.log.TalliedLog.signature;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.TalliedLog;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tally.Column;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DisclosureTest {
    private TalliedLog log;
    private Auditor auditor;
    private String honest;

    @BeforeAll
    void write(@TempDir Path folder) {
        log = new TalliedLog(folder);
        for (int day = 0; day < 3; day++) {
            log.add(20 + day, signature("release"));
            log.add(
                    1,
                    AuditEvent.of(AuditAction.LOGIN)
                            .actor(new Actor("uid:7", 1, "=b\u00f6b | x\n", ""))
                            .failed(Fault.PIN_INCORRECT));
            log.lease("web", 30);
            log.checkpoint();
            log.days(1);
        }
        log.tally();
        auditor = new Auditor(log.keys());
        honest = disclosure(Column.WHAT, Column.WHO);
    }

    @AfterAll
    void close() {
        log.close();
    }

    @Test
    void a_disclosure_has_the_chosen_columns_of_every_record_and_nothing_else() {
        assertEquals(51, auditor.disclosure(honest).period().records());
        assertEquals(
                Map.of(
                        "SIGN ok plain 1 | uid:1000 alice", 43L,
                        "LOGIN PIN_INCORRECT failed 1 | uid:7 %3Db%C3%B6b%20%7C%20x%0A", 2L,
                        "SIGN ok leases 1 | uid:1000 -", 2L,
                        "SIGN ok plain 30 | uid:1000 -", 2L,
                        "TALLY ok plain 1 | - -", 2L),
                honest.lines()
                        .filter(line -> line.startsWith("row "))
                        .collect(Collectors.groupingBy(line -> line.split(" \\| ", 2)[1], Collectors.counting())));
        assertFalse(honest.contains("release"));
    }

    @Test
    void the_samples_that_the_auditor_draws_fit() {
        Set<Long> drawn = auditor.disclosure(honest).drawn().stream()
                .map(Disclosure.Row::seq)
                .collect(Collectors.toSet());
        assertEquals(25, drawn.size());
        String samples = samples(drawn);
        auditor.disclosure(disclosure(Column.TIME, Column.TAGS, Column.KEY), samples);

        String otherSalts = samples.replaceFirst("(?m) \\S{128}$", " " + "A".repeat(128));
        assertRefused("does not fit its row", () -> auditor.disclosure(honest, otherSalts));
        assertRefused("record 1 is not in the disclosure", () -> auditor.disclosure(honest, samples(Set.of(1L))));
    }

    @Test
    void a_row_that_is_changed_moved_or_missing_is_refused_with_its_day() {
        assertRefused(
                "from 2027-01-16 00:00:00 UTC to 2027-01-17",
                () -> auditor.disclosure(honest.replaceFirst("alice", "bobby")));
        assertRefused(
                "from 2027-01-17 00:00:00 UTC",
                () -> auditor.disclosure(
                        edited(honest, lines -> Collections.swap(lines, lines.size() - 9, lines.size() - 10))));
        assertRefused(
                "from 2027-01-16",
                () -> auditor.disclosure(edited(honest, lines -> lines.remove(first(lines, "row")))));
        assertRefused("are missing", () -> auditor.disclosure(edited(honest, lines -> lines.remove(lines.size() - 2))));
    }

    @Test
    void a_file_that_mail_gave_other_line_ends_is_still_right() {
        assertEquals(
                51,
                auditor.disclosure("\ufeff" + honest.replace("\n", "\r\n") + "\r\n")
                        .period()
                        .records());
    }

    @Test
    void a_file_with_a_changed_character_or_a_cut_gets_a_refusal() {
        Random random = new Random(37);
        int rest = honest.indexOf("\ntally ");
        for (int i = 0; i < 150; i++) {
            int at = i < 20 ? random.nextInt(60) : random.nextInt(rest, honest.length() - 1);
            char other = honest.charAt(at) == 'A' ? 'B' : 'A';
            assertThrows(
                    ProofException.class,
                    () -> auditor.disclosure(honest.substring(0, at) + other + honest.substring(at + 1)));
            assertThrows(ProofException.class, () -> auditor.disclosure(honest.substring(0, at)));
        }
    }

    @Test
    void another_log_s_keys_do_not_accept_it(@TempDir Path folder) {
        try (TalliedLog other = new TalliedLog(folder)) {
            other.checkpoint();
            assertRefused("not genuine", () -> new Auditor(other.keys()).disclosure(honest));
        }
    }

    private String disclosure(Column... columns) {
        StringWriter file = new StringWriter();
        Disclosure.write(log.reading(), day(1), day(3), Set.of(columns), List.of(), file);
        return file.toString();
    }

    private String samples(Set<Long> records) {
        StringWriter file = new StringWriter();
        Samples.write(log.reading(), records, file);
        return file.toString();
    }
}
