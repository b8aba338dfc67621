// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.ServiceDeadline;
import org.ferrohsm.core.admin.ServiceFiles;

/** Reads the TLS chain of a service that is not running, and so cannot report it to the daemon. */
public final class ServiceFolderFindings {
    private ServiceFolderFindings() {}

    /** Nothing if this account cannot read it. The folder may be left from a trial, so nothing here is an error. */
    public static List<Finding> of(Path folder, Instant now) {
        Path file = folder.resolve("tls.crt");
        List<X509Certificate> chain = ServiceFiles.read(file);
        return chain.isEmpty()
                ? List.of()
                : ServiceFiles.ofChain(chain, folder).stream()
                        .map(each -> finding(file, each, now))
                        .toList();
    }

    private static Finding finding(Path file, ServiceDeadline deadline, Instant now) {
        Instant end = Instant.ofEpochMilli(deadline.notAfter());
        String detail = "the TLS certificate " + PlainText.quoted(deadline.name()) + " of the chain in " + file
                + (end.isAfter(now) ? " expires at " : " expired at ") + end;
        return end.isAfter(now.plus(FindingOperations.NOTICE))
                ? Findings.ok("service", detail)
                : Findings.warning(
                        "service", detail, "start the service if it renews it, or replace tls.crt and tls.key");
    }
}
