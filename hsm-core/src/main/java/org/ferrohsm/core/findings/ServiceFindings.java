// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.FindingOperations.ServiceDeadline;
import org.ferrohsm.core.admin.FindingOperations.ServicePart;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.governance.KeyWording;

/** The deadlines of the files in a service's folder. The daemon cannot read those, so the service reports them. */
final class ServiceFindings {
    private static final String LOG = "journalctl -u ferrohsm-serve";

    private ServiceFindings() {}

    static void of(Examination examination) {
        for (ServiceDeadline each : examination
                .runtime()
                .clientServices()
                .deadlines()
                .ofServices(service -> examination.isThorough()
                        || service == examination.reader().application())) {
            String name = KeyWording.quoted(each.name());
            Deadline deadline = deadline(each, examination.now());
            Observation found = switch (each.part()) {
                case CERTIFICATE, RENEWED_CERTIFICATE ->
                    deadline.report(examination, FindingKind.SERVICE_CERTIFICATE, Level.ERROR, "the TLS certificate")
                            .advice(
                                    each.part() == ServicePart.CERTIFICATE
                                            ? "replace `tls.crt` and `tls.key` in the service's folder"
                                            : "see in the service's log why it has not been renewed");
                case ISSUER ->
                    deadline.report(
                                    examination,
                                    FindingKind.SERVICE_CERTIFICATE,
                                    Level.ERROR,
                                    "the CA " + name + " in the chain of the TLS certificate")
                            .advice(
                                    "put a new chain into `tls.crt` in the service's folder. Give clients a new root first");
                case CLIENT_AUTHORITY ->
                    deadline.report(examination, FindingKind.CLIENT_TRUST, Level.URGENT, "the clients' CA " + name)
                            .advice(
                                    "run `ferrohsm client certificate` with the new CA, and delete the old credential's file")
                            .reveals(Detail.NAMES);
                case CLIENT_LIST ->
                    deadline.report(
                                    examination,
                                    FindingKind.CLIENT_TRUST,
                                    Level.URGENT,
                                    "the revocation list of the clients' CA " + name)
                            .advice("replace its `.crl` file in the service's folder of clients")
                            .reveals(Detail.NAMES);
            };
            found.about(each.part() == ServicePart.CLIENT_LIST ? each.name() + " list" : each.name())
                    .command(LOG);
        }
    }

    private static Deadline deadline(ServiceDeadline each, long now) {
        Deadline scheduled = Deadline.scheduled(each.notBefore(), each.notAfter(), now);
        Duration quarter = Duration.ofMillis((each.notAfter() - each.notBefore()) / 4);
        return switch (each.part()) {
            case ISSUER, CLIENT_AUTHORITY -> new Deadline(each.notAfter(), now);
            case CERTIFICATE, CLIENT_LIST -> scheduled;
            // ACME renews it when a third of its life is left.
            case RENEWED_CERTIFICATE ->
                quarter.compareTo(scheduled.notice()) < 0 ? new Deadline(each.notAfter(), now, quarter) : scheduled;
        };
    }
}
