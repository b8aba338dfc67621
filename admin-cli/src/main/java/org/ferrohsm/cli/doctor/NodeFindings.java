// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ferrohsm.client.remote.NodeCheck;
import org.ferrohsm.core.admin.FindingOperations.Finding;

/** What a network client sees of its nodes. */
public final class NodeFindings {
    private static final long CREDENTIAL_WARNING_DAYS = 30;

    /** Certificates are often renewed automatically, with a few weeks left. */
    private static final long CERTIFICATE_WARNING_DAYS = 15;

    private NodeFindings() {}

    public static List<Finding> of(Path file, List<NodeCheck> checks, Instant now) {
        List<Finding> findings = new ArrayList<>();
        checks.forEach(check -> findings.add(node(check, now)));
        checks.stream()
                .filter(NodeCheck.Ready.class::isInstance)
                .map(NodeCheck.Ready.class::cast)
                .findFirst()
                .ifPresent(ready -> findings.add(credential(file, ready, now)));
        return findings;
    }

    private static Finding node(NodeCheck check, Instant now) {
        String name = "node " + check.address();
        if (!(check instanceof NodeCheck.Ready ready)) {
            return Findings.error(name, ((NodeCheck.Failed) check).why(), "");
        }
        long days = Duration.between(now, ready.certificateEnds()).toDays();
        String detail = String.format(
                Locale.ROOT,
                "%s and trusted, round trip %.1f ms, its certificate has %s left",
                ready.node().isEmpty() ? "ready" : ready.node() + " is ready",
                ready.roundTrip().toNanos() / 1e6,
                days(days));
        return days < CERTIFICATE_WARNING_DAYS
                ? Findings.warning(
                        name,
                        detail,
                        "unless the node renews it by itself, run `ferrohsm doctor` there: it names the certificate of the chain that ends")
                : Findings.ok(name, detail);
    }

    private static Finding credential(Path file, NodeCheck.Ready ready, Instant now) {
        long days = Duration.between(now, ready.credentialEnds()).toDays();
        String detail = file + " is of the client " + ready.client() + ", and has " + days(days) + " left";
        return days < CREDENTIAL_WARNING_DAYS
                ? Findings.warning(
                        "credential",
                        detail,
                        "replace it with a file from `ferrohsm client remote " + ready.client() + "`")
                : Findings.ok("credential", detail);
    }

    private static String days(long days) {
        return days == 0 ? "less than a day" : days == 1 ? "1 day" : days + " days";
    }
}
