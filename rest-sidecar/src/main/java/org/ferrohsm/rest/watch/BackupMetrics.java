// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.admin.StoreOperations.BackupPlace;
import org.ferrohsm.core.admin.StoreOperations.Unsaved;

/** The keys that are in no backup, and the places of {@code backup.to}. A place's label is its position, because its name is a path. */
record BackupMetrics(StoreOperations store, Clock clock) {
    List<MetricSnapshot> collect(String credential) {
        Unsaved unsaved = store.monitorUnsaved(credential);
        return List.of(
                Metrics.gauge("unsaved_keys", "Private and secret keys that are in no backup.", unsaved.keys()),
                Metrics.gauge("unsaved_kmip_keys", "Those of them that KMIP clients made.", unsaved.ofKmipClients()),
                Metrics.gauge(
                        "unsaved_oldest_seconds",
                        "How long the oldest of them has been in no backup.",
                        unsaved.since()
                                .map(time -> TimeUnit.MILLISECONDS.toSeconds(Math.max(0, clock.millis() - time)))
                                .orElse(0L)),
                places(
                        "backup_place_up",
                        "1 unless the last attempt to write to the place failed.",
                        unsaved.places(),
                        place -> place.problem().isEmpty()),
                places(
                        "backup_place_beside_store",
                        "1 if the place is on the store's own file system.",
                        unsaved.places(),
                        BackupPlace::isBesideStore));
    }

    private static MetricSnapshot places(
            String name, String help, List<BackupPlace> places, Predicate<BackupPlace> holds) {
        return Metrics.gauges(
                name,
                help,
                "place",
                IntStream.range(0, places.size()).boxed().toList(),
                index -> Integer.toString(index + 1),
                index -> holds.test(places.get(index)) ? 1 : 0);
    }
}
