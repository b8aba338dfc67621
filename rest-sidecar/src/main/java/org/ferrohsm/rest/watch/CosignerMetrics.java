// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import org.ferrohsm.core.admin.CosignerOperations;
import org.ferrohsm.core.admin.CosignerOperations.MemberHealth;

/** How this node's co-signers are doing. Their names come from its own files. */
record CosignerMetrics(CosignerOperations cosigners) {
    List<MetricSnapshot> collect(String credential) {
        List<MemberHealth> members = cosigners.health(credential);
        CounterSnapshot.Builder answers = CounterSnapshot.builder()
                .name("ferrohsm_cosigner_answers")
                .help("Answers of a co-signer, by their kind.");
        members.forEach(member -> member.answers()
                .forEach(each -> answers.dataPoint(CounterDataPointSnapshot.builder()
                        .labels(Labels.of("member", member.name(), "kind", each.kind()))
                        .value((double) each.count())
                        .build())));
        return List.of(
                answers.build(),
                Metrics.gauges(
                        "cosigner_up",
                        "1 if the co-signer has just answered.",
                        "member",
                        members,
                        MemberHealth::name,
                        member -> member.up() ? 1 : 0));
    }
}
