// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import static org.ferrohsm.audit.disclosure.Auditor.assertRefused;
import static org.ferrohsm.audit.disclosure.Auditor.day;
import static org.ferrohsm.audit.log.TalliedLog.signature;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.audit.log.TalliedLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tally.Column;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which tallies a period has, and how far an anchor pins them. */
class PeriodTest {
    private TalliedLog log;

    @BeforeEach
    void open(@TempDir Path folder) {
        log = new TalliedLog(folder);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {-9000, 4000})
    void a_clock_that_jumped_for_a_moment_takes_no_day_out_of_a_period(int jump) throws IOException {
        live(3);
        sign();
        log.jump(Duration.ofDays(jump));
        log.add(1, AuditEvent.of(AuditAction.LOGIN));
        log.checkpoint();
        log.jump(Duration.ofDays(-jump));
        live(4);
        log.tally();

        assertEquals("16 21 6", span(day(1), day(6)));
        assertEquals("16 18 2", span(day(1), day(3)));
        assertEquals("18 19 2", span(day(3), day(4)));
        assertEquals("19 21 2", span(day(4), day(6)));
        assertEquals("20 22 2", span(day(5), Optional.empty()));
        assertEquals("15 17 2", span(Optional.empty(), day(2)));
        assertEquals(day(6).orElseThrow(), auditor().pinned(file(log, day(1), day(6)), log.anchor));
    }

    @ParameterizedTest
    @ValueSource(ints = {-9000, 4000})
    void a_period_that_begins_or_ends_while_the_clock_is_wrong_is_widened(int jump) {
        live(3);
        sign();
        log.jump(Duration.ofDays(jump));
        live(1);
        log.jump(Duration.ofDays(-jump));
        live(2);
        log.tally();

        assertEquals("16 19 4", span(day(1), day(4)));
        assertEquals(jump < 0 ? "18 21 4" : "19 21 2", span(day(4), day(6)));
    }

    @Test
    void a_period_can_begin_and_end_on_quiet_days_but_not_outside_the_log() {
        live(2);
        log.days(3);
        live(2);
        log.tally();

        assertEquals("17 21 1", span(day(3), day(6)));
        assertEquals("16 20 1", span(day(1), day(3)));
        assertEquals("16 20 1", span(day(2), day(4)));
        assertThrows(HsmException.class, () -> span(day(-3), day(-1)));
        assertThrows(HsmException.class, () -> span(day(9), Optional.empty()));
    }

    @Test
    void a_clock_that_was_set_back_by_hours_leaves_the_day_whole() {
        sign();
        log.jump(Duration.ofHours(-3));
        sign();
        log.tally();

        assertEquals("15 15 2", span(Optional.empty(), Optional.empty()));
        assertEquals("15 15 2", span(day(0), day(1)));
    }

    /** A period of one tally has too little to contradict the anchor, and is pinned only up to its beginning. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_backdated_checkpoint_does_not_pin_a_rewritten_last_day(int quietDays) throws IOException {
        live(2);
        log.checkpoint();
        try (TalliedLog again = log.fork()) {
            sign();
            log.days(3);
            log.checkpoint();

            again.add(9, AuditEvent.of(AuditAction.LOGIN));
            again.jump(Duration.ofHours(15).plusDays(quietDays));
            again.tally();
            String anchor = log.anchor.toString() + again.anchor;
            assertRefused("rewritten", () -> auditor().pinned(file(again, day(1), Optional.empty()), anchor));
            assertEquals(day(2).orElseThrow(), auditor().pinned(file(again, day(2), Optional.empty()), anchor));
        }
    }

    @Test
    void the_result_says_if_the_anchor_begins_late() throws IOException {
        live(3);
        int earlier = log.anchor.length();
        live(2);
        String file = file(log, day(1), day(4));
        assertEquals(Optional.empty(), auditor().pinning(file, log.anchor).lateStart());
        assertEquals(
                Optional.of(LocalDate.parse("2027-01-18")),
                auditor().pinning(file, log.anchor.substring(earlier)).lateStart());
    }

    @Test
    void keys_that_cannot_date_a_checkpoint_pin_nothing() {
        live(3);
        Auditor undated = new Auditor(log.keys().stream()
                .filter(key -> key.algorithm().timeLength() == 0)
                .toList());
        assertRefused("ML-DSA key", () -> undated.pinned(file(log, day(1), day(2)), log.anchor));
    }

    /** One signature on each day. */
    private void live(int days) {
        for (int day = 0; day < days; day++) {
            sign();
            log.days(1);
        }
    }

    private void sign() {
        log.add(1, signature("release"));
        log.checkpoint();
    }

    /** The days of the month on which the period begins and ends, and its number of signatures. */
    private String span(Optional<Instant> since, Optional<Instant> until) {
        String file = file(log, since, until);
        Period period = auditor().disclosure(file).period();
        return dayOfMonth(period.since()) + " " + dayOfMonth(period.until()) + " "
                + file.lines().filter(line -> line.contains("| SIGN ok")).count();
    }

    private static String dayOfMonth(Instant time) {
        return time.toString().substring(0, 10).replace("2027-01-", "");
    }

    private Auditor auditor() {
        return new Auditor(log.keys());
    }

    private static String file(TalliedLog of, Optional<Instant> since, Optional<Instant> until) {
        StringWriter file = new StringWriter();
        Disclosure.write(of.reading(), since, until, Set.of(Column.WHAT), List.of(), file);
        return file.toString();
    }
}
