// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.ferrohsm.core.admin.AuthorityOperations;
import org.ferrohsm.core.admin.AuthorityOperations.AuthorityStatus;
import org.ferrohsm.core.admin.AuthorityOperations.ListInfo;

/** The revocation lists of the scraper's token. Their label is a digest, which no caller chooses. */
record RevocationMetrics(AuthorityOperations authorities, Clock clock) {
    List<MetricSnapshot> collect(String credential) {
        List<AuthorityStatus> all = authorities.monitor(credential);
        List<AuthorityStatus> signed =
                all.stream().filter(ca -> ca.list().isPresent()).toList();
        return List.of(
                seconds(
                        "crl_expiry_seconds",
                        "Time until a revocation list expires.",
                        signed,
                        list -> list.nextUpdate() - clock.millis()),
                seconds(
                        "crl_lifetime_seconds",
                        "The whole validity of a revocation list.",
                        signed,
                        list -> list.nextUpdate() - list.thisUpdate()),
                Metrics.gauges(
                        "crl_unlisted_revocations",
                        "Revocations that the newest list lacks.",
                        "list",
                        all,
                        AuthorityStatus::id,
                        AuthorityStatus::unlisted));
    }

    private static MetricSnapshot seconds(
            String name, String help, List<AuthorityStatus> signed, ToLongFunction<ListInfo> millis) {
        return Metrics.gauges(
                name,
                help,
                "list",
                signed,
                AuthorityStatus::id,
                ca -> TimeUnit.MILLISECONDS.toSeconds(
                        millis.applyAsLong(ca.list().orElseThrow())));
    }
}
