// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.FindingOperations.Finding;

/** The list of findings as metrics. Their labels are kinds and levels, which no caller chooses. */
record FindingMetrics(FindingOperations findings, Clock clock) {
    List<MetricSnapshot> collect(String credential) {
        List<Finding> all = findings.monitor(credential);
        Map<String, Long> left = all.stream()
                .filter(each -> each.due().isPresent())
                .collect(Collectors.toMap(
                        Finding::kind,
                        each -> Math.floorDiv(each.due().orElseThrow() - clock.millis(), 1000),
                        Math::min));
        List<MetricSnapshot> metrics = new ArrayList<>(List.of(
                counts(all),
                Metrics.gauges(
                        "deadline_seconds",
                        "Time until the earliest deadline of this kind; negative if it has passed.",
                        "kind",
                        List.copyOf(left.entrySet()),
                        Map.Entry::getKey,
                        Map.Entry::getValue)));
        Optional.ofNullable(left.get("credential"))
                .ifPresent(seconds -> metrics.add(Metrics.gauge(
                        "credential_expiry_seconds",
                        "Time until the first credential that nothing has replaced expires.",
                        seconds)));
        all.stream()
                .flatMap(each -> each.measures().stream())
                .collect(Collectors.toMap(
                        FindingOperations.Measure::name,
                        each -> each,
                        BinaryOperator.maxBy(Comparator.comparingLong(FindingOperations.Measure::value))))
                .values()
                .forEach(each -> metrics.add(Metrics.gauge(each.name(), each.help(), each.value())));
        return Collections.unmodifiableList(metrics);
    }

    private static MetricSnapshot counts(List<Finding> all) {
        GaugeSnapshot.Builder counts = GaugeSnapshot.builder()
                .name("ferrohsm_findings")
                .help("How many findings there are of this kind and level.");
        all.stream()
                .filter(Finding::isProblem)
                .collect(Collectors.groupingBy(
                        each -> Labels.of(
                                "kind",
                                each.kind(),
                                "level",
                                each.level().name().toLowerCase(Locale.ROOT)),
                        Collectors.counting()))
                .forEach((labels, count) -> counts.dataPoint(Metrics.point(count, labels)));
        return counts.build();
    }
}
