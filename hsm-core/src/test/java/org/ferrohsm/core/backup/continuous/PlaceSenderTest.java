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
import static org.ferrohsm.core.backup.continuous.PlaceAction.RENEW_LEASE;
import static org.ferrohsm.core.backup.continuous.PlaceAction.SEND_INCREMENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.ferrohsm.core.boot.SteppedNode;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.store.api.Scopes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps real senders to a folder, without their threads. */
class PlaceSenderTest {
    private final SteppedTime time = new SteppedTime();
    private final Queue<Runnable> longWork = new ArrayDeque<>();

    @TempDir
    Path folder;

    private BackedUpStore store;
    private SteppedNode node;
    private PlaceSender sender;

    @BeforeEach
    void openNode() throws IOException {
        store = new BackedUpStore(folder);
        try (HsmFixture fixture = new HsmFixture(store.home, Map.of(), time, time::nanos)) {
            fixture.newToken("token");
        }
        node = new SteppedNode(store.home, store.settings, time);
        sender = node.backups().connect().get(0);
    }

    @AfterEach
    void closeNode() {
        node.close();
    }

    private void assertStep(PlaceAction... expected) {
        assertEquals(List.of(expected), sender.step(longWork::add).done());
    }

    /** Brings the place up to date. */
    private void settle() {
        PlaceSender.Step step;
        do {
            step = sender.step(Runnable::run);
        } while (step.hasMore());
        assertEquals(Optional.empty(), step.problem());
    }

    @Test
    void a_new_place_gets_a_chain_and_then_each_key_in_the_next_step() throws IOException {
        assertStep(RECORD_SETTING, BEGIN_CHAIN);
        assertStep(AWAIT_WORKER);
        longWork.remove().run();
        assertStep(LIST_CHAIN, SEND_INCREMENT);
        assertStep(APPLY_RETENTION);
        longWork.remove().run();
        assertStep(IDLE);

        node.addKey();
        assertTrue(node.backups().hasUnsent());
        assertEquals(List.of(), store.restoredObjects());
        assertStep(SEND_INCREMENT, IDLE);
        assertFalse(node.backups().hasUnsent());
        assertEquals(1, store.restoredObjects().size());
        assertEquals(List.of(), node.logged);
    }

    @Test
    void a_chain_is_begun_again_after_its_thread_could_not_be_started() throws IOException {
        PlaceSender.Step failed = sender.step(work -> {
            throw new OutOfMemoryError("unable to create native thread");
        });
        assertTrue(failed.problem().isPresent());

        assertStep(BEGIN_CHAIN);
        longWork.remove().run();
        settle();
        assertEquals(1, store.chains().size());
    }

    @Test
    void a_record_waits_for_a_minute_or_for_a_flush() {
        settle();
        node.addRecord();
        assertStep(IDLE);
        time.passes(Duration.ofMinutes(1));
        assertStep(RECORD_SETTING, LIST_CHAIN, SEND_INCREMENT, IDLE);

        node.addRecord();
        node.backups().flush();
        assertStep(SEND_INCREMENT, IDLE);
        assertFalse(sender.isFlushed());
        assertStep(IDLE);
        assertTrue(sender.isFlushed());
        assertTrue(node.backups().isSaved(node.backups().position()));
    }

    @Test
    void keys_go_to_the_old_chain_while_a_new_one_is_written() throws IOException {
        settle();
        node.addKey();
        time.passes(Duration.ofDays(1));
        assertStep(RECORD_SETTING, LIST_CHAIN, SEND_INCREMENT, BEGIN_CHAIN);
        node.addKey();
        assertStep(SEND_INCREMENT, AWAIT_WORKER);
        assertEquals(2, store.restoredObjects().size());
        longWork.remove().run();
        settle();
        assertEquals(2, store.chains().size());
        assertEquals(2, store.restoredObjects().size());
    }

    @Test
    void the_key_of_a_node_that_does_not_send_it_is_sent_in_the_third_step() throws IOException {
        settle();
        try (SteppedNode other = new SteppedNode(store.home, store.settings, time)) {
            other.addKey();
        }
        assertStep(IDLE);
        assertStep(IDLE);
        assertStep(SEND_INCREMENT, IDLE);
        assertEquals(1, store.restoredObjects().size());
    }

    @Test
    void another_node_takes_over_a_full_backup_only_when_its_lease_has_run_out() {
        try (SteppedNode other = new SteppedNode(store.home, store.settings, time)) {
            PlaceSender second = other.backups().connect().get(0);
            assertStep(RECORD_SETTING, BEGIN_CHAIN);
            time.passes(Duration.ofSeconds(10));
            assertStep(RECORD_SETTING, RENEW_LEASE, AWAIT_WORKER);
            time.passes(Duration.ofSeconds(14));
            assertEquals(
                    List.of(RECORD_SETTING, AWAIT_LEASE),
                    second.step(Runnable::run).done());
            time.passes(Duration.ofSeconds(1));
            assertEquals(
                    List.of(RECORD_SETTING, BEGIN_CHAIN),
                    second.step(Runnable::run).done());
            assertEquals(1, store.chains().size());
        }
    }

    @Test
    void a_failed_full_backup_is_logged_and_tried_again_after_a_pause() throws IOException {
        Files.createFile(store.place);
        assertStep(RECORD_SETTING, BEGIN_CHAIN);
        longWork.remove().run();
        assertEquals(List.of("the backup to " + store.place + " failed"), node.logged);
        assertStep(BACK_OFF);
        assertTrue(node.backups().places().get(0).failingSince().isPresent());

        Files.delete(store.place);
        time.passes(Duration.ofSeconds(1));
        settle();
        assertEquals(
                List.of("the backup to " + store.place + " failed", "the backup to " + store.place + " works again"),
                node.logged);
    }

    @Test
    void a_failed_increment_is_logged_and_sent_when_the_place_is_back() throws IOException {
        settle();
        Files.move(store.place, folder.resolve("away"));
        node.addKey();
        PlaceSender.Step failed = sender.step(longWork::add);
        assertEquals(List.of(), failed.done());
        assertTrue(failed.problem().orElseThrow().contains("mount its disk"), failed::toString);
        assertEquals(List.of("the backup to " + store.place + " failed"), node.logged);

        Files.move(folder.resolve("away"), store.place);
        assertEquals(
                new PlaceSender.Step(List.of(LIST_CHAIN, SEND_INCREMENT, IDLE), Optional.empty(), false),
                sender.step(longWork::add));
        assertEquals(1, store.restoredObjects().size());
    }

    @Test
    void a_chain_that_has_lost_a_file_is_replaced() throws IOException {
        settle();
        Files.delete(store.place.resolve(store.files().get(0).name()));
        time.passes(Duration.ofMinutes(1));
        assertStep(RECORD_SETTING, GIVE_UP_CHAIN);
        assertStep(BEGIN_CHAIN);
    }

    @Test
    void a_chain_whose_notes_are_gone_is_closed_in_the_store_and_then_replaced() throws IOException {
        settle();
        node.addKey();
        store.tamper(tx -> tx.entryNames(Scopes.STORE).stream()
                .filter(name -> name.startsWith("audit.backup.note."))
                .toList()
                .forEach(name -> tx.removeEntry(Scopes.STORE, name)));
        assertStep(GIVE_UP_INCREMENT, IDLE);
        assertStep(BEGIN_CHAIN);
        longWork.remove().run();
        assertEquals(1, store.restoredObjects().size());
    }

    @Test
    void a_chain_that_fails_its_trial_is_logged_and_gets_no_more_keys() {
        settle();
        node.addKey();
        settle();
        node.deleteKeysWithoutRecord();
        sender.flushAndTry();
        sender.step(Runnable::run);
        assertStep(BEGIN_CHAIN);
        assertEquals(List.of("the trial restore from " + store.place + " failed"), node.logged);
    }
}
