// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import org.ferrohsm.core.admin.ProtectionOperations;
import org.ferrohsm.core.admin.ProtectionOperations.Gap;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.admin.ProtectionOperations.Standing;

/** The verdicts on the keys under the quorum of the scraper's token. No label names a key. */
record ProtectionMetrics(ProtectionOperations protection) {
    List<MetricSnapshot> collect(String credential) {
        Report report = protection.monitor(credential);
        GaugeSnapshot.Builder gaps = GaugeSnapshot.builder()
                .name("ferrohsm_protection_gap")
                .help("1 for each condition that does not hold for a key under a quorum.");
        report.verdicts().stream()
                .flatMap(verdict -> verdict.gaps().stream())
                .filter(Gap::isFailure)
                .map(Gap::condition)
                .distinct()
                .forEach(condition -> gaps.dataPoint(Metrics.point(
                        1, Labels.of("condition", condition, "level", report.binding() ? "error" : "warning"))));
        return List.of(
                Metrics.gauges(
                        "protection",
                        "1 if a key under a quorum has this verdict.",
                        "verdict",
                        List.of(Standing.values()),
                        Standing::toString,
                        standing -> report.verdicts().stream().anyMatch(each -> each.standing() == standing) ? 1 : 0),
                gaps.build());
    }
}
