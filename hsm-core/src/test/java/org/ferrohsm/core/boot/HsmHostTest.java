// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.SecretLines;
import org.ferrohsm.core.seal.slip39.Slip39;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store with 2 of 3 shares and a key file that is away. */
class HsmHostTest {
    private static final Caller ANN = new Caller("uid:1001", 1, "test", Caller.Privilege.CLIENT);

    private final SecretLines shares = Slip39.generate(2, 3, new SecureRandom());
    private final SecretBytes none = SecretBytes.adopt(new byte[0]);
    private final List<String> log = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();

    @TempDir
    Path folder;

    private HsmConfig config;
    private HsmHost host;

    @BeforeEach
    void startSealed() throws IOException {
        config = HsmConfig.load(Map.of("FERROHSM_CONF", "/dev/null", "HOME", folder.toString()));
        try (HsmRuntime runtime = HsmRuntime.open(config)) {
            runtime.seals().add(runtime.newApplication("test"), "paper", Optional.of("shares"), shares.text());
        }
        takeKeyAway();
        host = HsmHost.start(config, log::add, nanos::get);
    }

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void a_repeated_or_foreign_share_neither_counts_nor_spoils_the_others() {
        assertTrue(enter(0).sealed());
        assertEquals(1, enter(0).seals().get(1).entered());
        SecretBytes foreign = Slip39.generate(2, 3, new SecureRandom()).lines().get(1);
        assertEquals(
                Fault.DATA_INVALID,
                assertThrows(HsmException.class, () -> host.unseal(ANN, foreign))
                        .fault());
        assertEquals(
                Fault.DEVICE_ERROR,
                assertThrows(HsmException.class, host::runtime).fault());
        assertFalse(enter(2).sealed());
    }

    @Test
    void a_share_is_forgotten_after_ten_minutes() {
        enter(0);
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(10));
        assertTrue(enter(1).sealed());
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(10) - 1);
        assertFalse(enter(2).sealed());
    }

    @Test
    void a_seal_that_comes_back_opens_the_store_and_its_next_loss_is_logged_once() throws IOException {
        SealMonitor monitor = new SealMonitor(host, log::add);
        monitor.poll();
        assertTrue(host.isSealed());
        bringKeyBack();
        monitor.poll();
        assertFalse(host.isSealed());

        log.clear();
        takeKeyAway();
        monitor.poll();
        assertEquals(Duration.ofMinutes(1), monitor.poll());
        bringKeyBack();
        assertEquals(Duration.ofMinutes(10), monitor.poll());
        assertEquals(
                List.of(
                        "the seal default does not work: the key file " + config.sealKeyFile() + " does not exist",
                        "the seal default works again"),
                log);
    }

    @Test
    void shares_that_another_node_has_rotated_stop_working_on_a_sealed_one() {
        enter(0);
        SecretLines next = Slip39.generate(2, 2, new SecureRandom());
        try (HsmHost other = HsmHost.start(config, log::add, nanos::get)) {
            other.unseal(ANN, shares.text());
            other.runtime().seals().rotate(other.runtime().newApplication("test"), "paper", next.text());
        }
        assertThrows(HsmException.class, () -> enter(1));
        assertFalse(host.unseal(ANN, next.text()).sealed());
    }

    @Test
    void an_officer_cannot_add_a_seal_and_nobody_can_leave_only_a_broken_one() {
        host.unseal(ANN, shares.text());
        HsmRuntime runtime = host.runtime();
        Application officer = runtime.newApplication(new Caller("uid:7", 1, "test", Caller.Privilege.OFFICER), "");
        assertEquals(
                Fault.ACTION_PROHIBITED,
                assertThrows(
                                HsmException.class,
                                () -> runtime.seals().add(officer, "mine", Optional.of("shares"), shares.text()))
                        .fault());
        assertEquals(
                Fault.ACTION_PROHIBITED,
                assertThrows(
                                HsmException.class,
                                () -> runtime.seals().remove(runtime.newApplication("test"), "paper", none))
                        .fault());
    }

    @Test
    void a_change_based_on_seals_that_have_changed_since_is_not_written() {
        host.unseal(ANN, shares.text());
        RootEntry stale = new HsmSeals(config).peek().orElseThrow();
        host.runtime().seals().add(host.runtime().newApplication("test"), "spare", Optional.of("file"), none);
        boolean written = host.runtime().store().write(tx -> stale.replace(tx, stale));
        assertFalse(written);
        assertEquals(3, host.status().seals().size());
    }

    @Test
    void a_store_that_is_moved_away_while_sealed_is_not_replaced_by_an_empty_one() throws IOException {
        Path store = config.storeFile().orElseThrow();
        Files.move(store, folder.resolve("moved"));
        new SealMonitor(host, log::add).poll();
        assertThrows(HsmException.class, () -> enter(0));
        assertFalse(Files.exists(store));
    }

    private SealOperations.Status enter(int share) {
        return host.unseal(ANN, shares.lines().get(share));
    }

    private void takeKeyAway() throws IOException {
        Files.move(config.sealKeyFile(), folder.resolve("away"));
    }

    private void bringKeyBack() throws IOException {
        Files.move(folder.resolve("away"), config.sealKeyFile());
    }
}
