// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import static org.ferrohsm.core.backup.continuous.PlaceAction.APPLY_RETENTION;
import static org.ferrohsm.core.backup.continuous.PlaceAction.AWAIT_LEASE;
import static org.ferrohsm.core.backup.continuous.PlaceAction.AWAIT_WORKER;
import static org.ferrohsm.core.backup.continuous.PlaceAction.BACK_OFF;
import static org.ferrohsm.core.backup.continuous.PlaceAction.BEGIN_CHAIN;
import static org.ferrohsm.core.backup.continuous.PlaceAction.GIVE_UP_CHAIN;
import static org.ferrohsm.core.backup.continuous.PlaceAction.GIVE_UP_INCREMENT;
import static org.ferrohsm.core.backup.continuous.PlaceAction.IDLE;
import static org.ferrohsm.core.backup.continuous.PlaceAction.LIST_CHAIN;
import static org.ferrohsm.core.backup.continuous.PlaceAction.RECORD_SETTING;
import static org.ferrohsm.core.backup.continuous.PlaceAction.REFUSE_CHAIN;
import static org.ferrohsm.core.backup.continuous.PlaceAction.RENEW_LEASE;
import static org.ferrohsm.core.backup.continuous.PlaceAction.SEND_INCREMENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.continuous.PlacePlan.Lease;
import org.ferrohsm.core.backup.continuous.PlacePlan.Memory;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class PlacePlanTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final WorkerState RUNNING = WorkerState.NEW.started(false);

    /** The inputs of a plan. At first, the place has all 100 records and all 10 notes, and nothing is due. */
    private static final class Given {
        boolean hasChain = true;
        long chainBegan = NOW;
        long fullBytes = 1000;
        long increments = 3;
        long incrementBytes = 1000;
        long lastSent = NOW;

        @Nullable
        ChainReason obstacle;

        boolean isOwn = true;
        long records = 100;
        boolean hasNotes = true;
        long lastNote = 10;
        long urgentNote = 5;
        long tried = NOW;

        @Nullable
        Lease lease;

        long wantedRecords;
        long wantedNote;
        boolean isFlushing;
        boolean wantsTrial;
        long settingRecorded = NOW;
        long listed = NOW;
        int stepsBehind;
        long lostSince = NOW;
        int lostChains;
        WorkerState worker = WorkerState.NEW;
        boolean isFailing;
        long nanos;

        Given newRecord() {
            records++;
            return this;
        }

        Given keyOfAnotherProcess() {
            urgentNote = ++lastNote;
            return newRecord();
        }

        Given ownKey() {
            wantedNote = keyOfAnotherProcess().lastNote;
            return this;
        }

        Given noChain() {
            hasChain = false;
            isOwn = false;
            obstacle = ChainReason.NO_CHAIN;
            return this;
        }

        Given noNotes() {
            obstacle = ChainReason.NO_NOTES;
            return newRecord();
        }

        /** The worker has failed at 0 nanoseconds. */
        Given failedWork(boolean inFlush) {
            worker = failed(WorkerState.NEW.started(inFlush), true);
            return this;
        }

        PlacePlan plan() {
            UUID id = new UUID(1, 1);
            ChainFile file = ChainFile.first(id, Instant.EPOCH, id);
            Chain chain = new Chain(
                    new Chain.Start(file, id, chainBegan, fullBytes, id, 5, Digest.NONE, List.of()),
                    new Chain.End(increments, Digest.NONE, fullBytes + incrementBytes, lastSent, 100, Digest.NONE, 10));
            return new PlacePlan(
                    new PlacePlan.Stored(
                            hasChain ? chain : null,
                            Optional.ofNullable(obstacle),
                            isOwn,
                            records,
                            hasNotes ? Optional.of(new PlacePlan.Notes(lastNote, urgentNote)) : Optional.empty(),
                            tried,
                            Optional.ofNullable(lease)),
                    new PlacePlan.Demand(wantedRecords, wantedNote, isFlushing, wantsTrial),
                    new Memory(settingRecorded, listed, stepsBehind, lostSince, lostChains),
                    worker,
                    isFailing,
                    NOW,
                    nanos);
        }
    }

    private static WorkerState failed(WorkerState before, boolean isOfPlace) {
        return before.failed(Fault.DEVICE_ERROR, "away", isOfPlace, 0);
    }

    private static PlacePlan plan(Consumer<Given> change) {
        Given given = new Given();
        change.accept(given);
        return given.plan();
    }

    private static DynamicTest row(String name, Consumer<Given> change, PlaceAction... expected) {
        return dynamicTest(
                name, () -> assertEquals(List.of(expected), plan(change).actions()));
    }

    @TestFactory
    Stream<DynamicTest> an_increment_is_sent_when_somebody_waits_or_enough_has_gathered() {
        return Stream.of(
                row("nothing new", g -> g.lastSent = NOW - HOUR, IDLE),
                row("a key of this process", Given::ownKey, SEND_INCREMENT, IDLE),
                row("a record that is awaited", g -> g.newRecord().wantedRecords = 101, SEND_INCREMENT, IDLE),
                row("an awaited record that is sent", g -> g.newRecord().wantedRecords = 100, IDLE),
                row("an awaited note that does not exist", g -> g.newRecord().wantedNote = 11, IDLE),
                row("another's key, in step 2", g -> g.keyOfAnotherProcess().stepsBehind = 1, IDLE),
                row("another's key, in step 3", g -> g.keyOfAnotherProcess().stepsBehind = 2, SEND_INCREMENT, IDLE),
                row("a key that another has sent since", g -> g.newRecord().stepsBehind = 2, IDLE),
                row("under a minute", g -> g.newRecord().lastSent = NOW - MINUTE + 1, IDLE),
                row("a minute", g -> g.newRecord().lastSent = NOW - MINUTE, SEND_INCREMENT, IDLE),
                row("a clock that was set back", g -> g.newRecord().lastSent = NOW + MINUTE, SEND_INCREMENT, IDLE),
                row("19,999 records", g -> g.records += 19_999, IDLE),
                row("20,000 records", g -> g.records += 20_000, SEND_INCREMENT, IDLE),
                row("2,499 notes", g -> g.lastNote += 2499, IDLE),
                row("2,500 notes", g -> g.lastNote += 2500, SEND_INCREMENT, IDLE),
                row("a chain that ends outside this log", g -> g.isOwn = false, SEND_INCREMENT, IDLE),
                row("a new chain, before any retention", g -> g.newRecord().increments = g.tried = 0, SEND_INCREMENT),
                row("a key beside the worker", g -> g.ownKey().worker = RUNNING, SEND_INCREMENT, AWAIT_WORKER),
                row("a key beside a lease", g -> g.ownKey().lease = new Lease(false, NOW), SEND_INCREMENT, IDLE),
                row("a key beside retention", g -> g.ownKey().tried = 0, SEND_INCREMENT, APPLY_RETENTION));
    }

    @TestFactory
    Stream<DynamicTest> a_chain_begins_when_the_last_is_missing_blocked_long_or_old() {
        return Stream.of(
                row("no chain", Given::noChain, BEGIN_CHAIN),
                row("a new root key", g -> g.ownKey().obstacle = ChainReason.NEW_ROOT, BEGIN_CHAIN),
                row("a reason of a later release", g -> g.obstacle = ChainReason.UNKNOWN, BEGIN_CHAIN),
                row("no notes, and a young chain", g -> g.noNotes().chainBegan = NOW - MINUTE + 1, IDLE),
                row("no notes, after a minute", g -> g.noNotes().chainBegan = NOW - MINUTE, BEGIN_CHAIN),
                row("no notes, and a key", g -> g.noNotes().keyOfAnotherProcess(), BEGIN_CHAIN),
                row("no notes, and a caller who waits", g -> g.noNotes().wantedRecords = 101, BEGIN_CHAIN),
                row("no journal", g -> g.noNotes().hasNotes = false, BEGIN_CHAIN),
                row("16 MiB of increments", g -> g.incrementBytes = 16 << 20, IDLE),
                row("more than that", g -> g.incrementBytes = (16 << 20) + 1, BEGIN_CHAIN),
                row("no more than the full backup", g -> g.incrementBytes = g.fullBytes = 20 << 20, IDLE),
                row("4,999 increments", g -> g.increments = 4999, IDLE),
                row("5,000 increments", g -> g.increments = 5000, BEGIN_CHAIN),
                row("a day without a key", g -> g.chainBegan = NOW - 24 * HOUR, IDLE),
                row("a day with a key", g -> g.keyOfAnotherProcess().chainBegan = NOW - 24 * HOUR, BEGIN_CHAIN),
                row("less with a key", g -> g.keyOfAnotherProcess().chainBegan = NOW - 24 * HOUR + 1, IDLE),
                row("four lost chains", g -> g.noChain().lostChains = 4, BEGIN_CHAIN),
                row("five lost chains", g -> g.noChain().lostChains = 5, REFUSE_CHAIN),
                row(
                        "five lost chains, a minute ago",
                        g -> {
                            g.noChain().lostChains = 5;
                            g.lostSince = NOW - MINUTE;
                        },
                        BEGIN_CHAIN),
                row(
                        "another attempt at the fifth",
                        g -> {
                            g.noChain().failedWork(false).lostChains = 5;
                            g.nanos = SECOND_NANOS;
                        },
                        BEGIN_CHAIN));
    }

    @TestFactory
    Stream<DynamicTest> long_work_waits_for_the_worker_the_lease_and_the_pause() {
        return Stream.of(
                row("under six hours", g -> g.tried = NOW - 6 * HOUR + 1, IDLE),
                row("six hours", g -> g.tried = NOW - 6 * HOUR, APPLY_RETENTION),
                row("a trial that is asked for", g -> g.wantsTrial = true, APPLY_RETENTION),
                row("a chain before a trial", g -> g.noChain().wantsTrial = true, BEGIN_CHAIN),
                row("a running worker", g -> g.noChain().worker = RUNNING, AWAIT_WORKER),
                row("another's lease", g -> g.noChain().lease = new Lease(false, NOW - 14_999), AWAIT_LEASE),
                row("one that has run out", g -> g.noChain().lease = new Lease(false, NOW - 15_000), BEGIN_CHAIN),
                row("our own lease", g -> g.noChain().lease = new Lease(true, NOW - 6000), BEGIN_CHAIN),
                row("in the pause", g -> g.noChain().failedWork(false).nanos = SECOND_NANOS - 1, BACK_OFF),
                row("after the pause", g -> g.noChain().failedWork(false).nanos = SECOND_NANOS, BEGIN_CHAIN),
                row("a flush in the pause", g -> g.noChain().failedWork(false).isFlushing = true, BEGIN_CHAIN),
                row("a flush that has tried", g -> g.noChain().failedWork(true).isFlushing = true, BACK_OFF),
                row("failed work that is no longer due", g -> g.failedWork(false), IDLE));
    }

    @TestFactory
    Stream<DynamicTest> the_setting_the_lease_and_the_listing_come_first() {
        return Stream.of(
                row("under a second", g -> g.settingRecorded = NOW - 999, IDLE),
                row("a second", g -> g.settingRecorded = NOW - 1000, RECORD_SETTING, IDLE),
                row("under a minute", g -> g.listed = NOW - MINUTE + 1, IDLE),
                row("a minute", g -> g.listed = NOW - MINUTE, LIST_CHAIN, IDLE),
                row("a failing place", g -> g.ownKey().isFailing = true, LIST_CHAIN, SEND_INCREMENT, IDLE),
                row("no chain to list", g -> g.noChain().isFailing = true, BEGIN_CHAIN),
                row("a fresh lease", g -> runWith(g, new Lease(true, NOW - 5000)), AWAIT_WORKER),
                row("an older one", g -> runWith(g, new Lease(true, NOW - 5001)), RENEW_LEASE, AWAIT_WORKER),
                row("one that another has taken", g -> runWith(g, new Lease(false, NOW - 5001)), AWAIT_WORKER));
    }

    private static void runWith(Given given, Lease lease) {
        given.worker = RUNNING;
        given.lease = lease;
    }

    @Test
    void only_what_has_succeeded_is_remembered() {
        PlacePlan plan = plan(g -> g.keyOfAnotherProcess().settingRecorded = g.listed = 0);
        assertEquals(plan.memory(), plan.memoryAfter(List.of()));
        assertEquals(new Memory(NOW, 0, 0, NOW, 0), plan.memoryAfter(List.of(RECORD_SETTING, GIVE_UP_CHAIN)));
        assertEquals(new Memory(NOW, NOW, 1, NOW, 0), plan.memoryAfter(plan.actions()));
    }

    @Test
    void steps_are_counted_until_an_increment_has_been_tried() {
        PlacePlan plan = plan(g -> g.keyOfAnotherProcess().stepsBehind = 2);
        assertEquals(3, plan.memoryAfter(List.of()).stepsBehind());
        assertEquals(0, plan.memoryAfter(List.of(SEND_INCREMENT)).stepsBehind());
        assertEquals(0, plan.memoryAfter(List.of(GIVE_UP_INCREMENT)).stepsBehind());
    }

    @Test
    void a_lost_chain_counts_once_and_for_a_minute() {
        PlacePlan lost = plan(g -> g.noChain().lostChains = 2);
        assertEquals(3, lost.memoryAfter(List.of(BEGIN_CHAIN)).lostChains());
        assertEquals(2, lost.memoryAfter(List.of(AWAIT_LEASE)).lostChains());
        PlacePlan again = plan(g -> g.noChain().failedWork(false).lostChains = 2);
        assertEquals(2, again.memoryAfter(List.of(BEGIN_CHAIN)).lostChains());
        PlacePlan later = plan(g -> g.noChain().lostSince = g.lostChains = 5);
        assertEquals(new Memory(NOW, NOW, 0, NOW, 1), later.memoryAfter(List.of(BEGIN_CHAIN)));
    }

    @Test
    void a_flush_ends_only_after_a_step_that_leaves_nothing_to_do() {
        PlacePlan flushing = plan(g -> g.isFlushing = true);
        assertEquals(
                List.of(GIVE_UP_CHAIN, SEND_INCREMENT, GIVE_UP_INCREMENT, BEGIN_CHAIN, APPLY_RETENTION),
                Stream.of(PlaceAction.values())
                        .filter(action -> flushing.hasMoreAfter(List.of(action)))
                        .toList());
        assertTrue(plan(g -> g.worker = RUNNING).hasMoreAfter(List.of(AWAIT_WORKER)));
        assertTrue(plan(g -> g.increments = 0).hasMoreAfter(List.of(SEND_INCREMENT)));
        assertFalse(plan(Given::ownKey).hasMoreAfter(List.of(SEND_INCREMENT, IDLE)));
    }

    @Test
    void only_a_chain_that_can_be_continued_ends_a_problem() {
        assertTrue(plan(g -> g.isFailing = true).showsRecovery(List.of(LIST_CHAIN, IDLE)));
        assertTrue(plan(Given::ownKey).showsRecovery(List.of(SEND_INCREMENT, IDLE)));
        assertFalse(plan(Given::newRecord).showsRecovery(List.of(IDLE)));
        assertFalse(plan(g -> g.noNotes().isFailing = true).showsRecovery(List.of(LIST_CHAIN, IDLE)));
    }

    @Test
    void the_pause_grows_to_five_seconds_for_the_place_and_to_a_minute_for_the_store() {
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 5L, 5L, 5L), pauses(true));
        assertEquals(List.of(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L), pauses(false));
    }

    private static List<Long> pauses(boolean isOfPlace) {
        List<Long> pauses = new ArrayList<>();
        WorkerState state = WorkerState.NEW;
        while (pauses.size() < 8) {
            state = failed(state.started(false), isOfPlace);
            pauses.add(state.failure().orElseThrow().pauseSeconds());
        }
        return pauses;
    }

    @Test
    void a_reason_that_another_release_has_stored_is_read() {
        assertEquals(ChainReason.NO_NOTES, ChainReason.parse("rows were changed without notes"));
        assertEquals(ChainReason.TRIAL_FAILED, ChainReason.parse("a trial restore has failed"));
        assertEquals(ChainReason.UNKNOWN, ChainReason.parse("something new"));
    }
}
