// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.ferrohsm.core.admin.AuditOperations.AnchorPlace;
import org.ferrohsm.core.backup.continuous.PlaceSender;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.boot.Surroundings;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.TokenStore;

/** The surroundings of one process: the world's time and disks, and background work that runs only when it is stepped. */
final class SimulatedMachine implements Surroundings, Surroundings.Scheduler {
    /** A wait for a place ends after this many seconds. The senders' longest pause is shorter. */
    private static final int LONGEST_WAIT = 10;

    /** No work that is due at one moment takes a sender this many steps. */
    private static final int MOST_STEPS = 40;

    final WriteFaults faults = new WriteFaults();
    private final World world;
    private final Site site;
    private final List<TokenStore> stores = new ArrayList<>();
    private final List<Runnable> background = new ArrayList<>();

    SimulatedMachine(World world, Site site) {
        this.world = world;
        this.site = site;
    }

    /** Does the background work of one second. */
    void step() {
        if (!faults.isDead()) {
            background.forEach(Runnable::run);
        }
    }

    @Override
    public Clock clock() {
        return world.time.clock;
    }

    @Override
    public long nanos() {
        return world.time.clock.nanos();
    }

    @Override
    public String account() {
        return "uid:4242";
    }

    @Override
    public TokenStore openStore(String url) {
        return opened(Stores.open(url));
    }

    /** The store compares its node's clock with the server's, which has the real time. So it gets that, with the world's error. */
    @Override
    public TokenStore connectStore(String url, Node node) {
        InstantSource clock = () -> Instant.now().plus(world.time.error());
        return opened(Stores.connect(
                url,
                new Node(
                        node.name(),
                        clock.withZone(ZoneOffset.UTC),
                        () -> System.nanoTime() + nanos(),
                        node.folder())));
    }

    private TokenStore opened(TokenStore store) {
        stores.add(store);
        return faults.around(store);
    }

    /** Closes the files and connections of a process that has died. */
    void closeStores() {
        stores.forEach(TokenStore::close);
    }

    @Override
    public Place folderPlace(Path folder) {
        return world.place.open(folder, site, faults);
    }

    @Override
    public List<String> elsewhere(List<AnchorPlace> anchors) {
        return anchors.stream().map(AnchorPlace::name).toList();
    }

    @Override
    public Optional<Scheduler> scheduler() {
        return Optional.of(this);
    }

    @Override
    public void repeat(Runnable work) {
        background.add(work);
    }

    @Override
    public void send(PlaceSender sender) {
        background.add(() -> {
            int steps = 0;
            while (sender.step(Runnable::run).hasMore()) {
                if (++steps == MOST_STEPS) {
                    world.fail(
                            Check.PROGRESS,
                            "a sender never comes to rest",
                            sender.step(Runnable::run).toString());
                    faults.kill();
                    return;
                }
            }
        });
    }

    @Override
    public boolean await(BooleanSupplier condition, Duration most) {
        for (long left = Math.min(most.toSeconds(), LONGEST_WAIT); left > 0 && !condition.getAsBoolean(); left--) {
            world.time.pass(Duration.ofSeconds(1));
            step();
        }
        return condition.getAsBoolean();
    }
}
