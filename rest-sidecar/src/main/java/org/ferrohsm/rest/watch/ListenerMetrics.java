// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Locale;

/** What the listener for network clients counts, and that for KMIP. */
public final class ListenerMetrics {
    /** Why a connection was not admitted. */
    public enum Refusal {
        TLS,
        FRAME,
        TIMEOUT,
        /** Too many others were waiting to show a credential. */
        CROWDED,
        /** The clients have all the connections that they may have. */
        FULL,
        /** The daemon could not be reached. */
        DAEMON,
        /** The daemon refused: a wrong credential, a client's limit, or a node that is not ready. */
        ATTACH;

        private String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final String name;
    private final String clients;
    private final Counter refused;
    private final Histogram calls;
    private volatile int connections;

    ListenerMetrics(String name, String clients) {
        this.name = name;
        this.clients = clients;
        refused =
                Metrics.counter(name + "_refused", "Connections of " + clients + " that were not admitted.", "reason");
        calls = Metrics.histogram(name + "_call", "Time to answer the calls of " + clients + ".");
        for (Refusal refusal : Refusal.values()) {
            refused.initLabelValues(refusal.label());
        }
    }

    public void refused(Refusal reason) {
        refused.labelValues(reason.label()).inc();
    }

    public void answered(long nanos) {
        calls.observe(nanos / 1e9);
    }

    public void connections(int open) {
        connections = open;
    }

    List<MetricSnapshot> collect() {
        return List.of(
                refused.collect(),
                calls.collect(),
                Metrics.gauge(name + "_connections", "Connections of " + clients + ".", connections));
    }
}
