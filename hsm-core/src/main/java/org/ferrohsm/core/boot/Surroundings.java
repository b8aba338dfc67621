// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.ferrohsm.core.admin.AuditOperations.AnchorPlace;
import org.ferrohsm.core.anchor.AnchorLocations;
import org.ferrohsm.core.backup.continuous.PlaceSender;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.TokenStore;

/**
 * What the core takes from its machine: time, an account, storage and threads. Only the simulator replaces them, and no setting does
 * (ADR 107).
 */
public interface Surroundings {
    Surroundings REAL = new Surroundings() {};

    /** Does a runtime's background work in place of its threads. */
    interface Scheduler {
        /** Takes work that is due once a second. */
        void repeat(Runnable work);

        /** Takes a sender, which is due once a second, and again at once while it has more to do. */
        void send(PlaceSender sender);

        /** Runs that work until the condition holds or the time is up, and returns whether it holds. */
        boolean await(BooleanSupplier condition, Duration most);
    }

    default Clock clock() {
        return Machine.clock();
    }

    default long nanos() {
        return System.nanoTime();
    }

    /** The account that owns the store. */
    default String account() {
        return Machine.account();
    }

    default TokenStore openStore(String url) {
        return Stores.open(url);
    }

    default TokenStore connectStore(String url, Node node) {
        return Stores.connect(url, node);
    }

    default Place folderPlace(Path folder) {
        return new FolderPlace(folder);
    }

    /** The names of the anchors that keep checkpoints on another machine. */
    default List<String> elsewhere(List<AnchorPlace> anchors) {
        return AnchorLocations.elsewhere(anchors);
    }

    /** Empty if background work has threads. */
    default Optional<Scheduler> scheduler() {
        return Optional.empty();
    }
}
