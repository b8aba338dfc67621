// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.time.Duration;
import org.ferrohsm.core.token.BackupHistory;
import org.ferrohsm.interop.walk.MovedClock;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a clock that was a year ahead has dated, and what is corrected without {@code token reset-time}. */
class MisdatedTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    Path folder;

    private final MovedClock clock = new MovedClock();

    private Site site() {
        return new Site(folder, node -> node.start(clock, clock::nanos, store -> store));
    }

    @Test
    void the_next_list_revokes_a_certificate_from_its_own_date_on() throws Exception {
        try (Site site = site()) {
            Assets assets = new Assets(site);
            Node node = site.node;
            Path other = node.file("other.pem");
            node.asUser("cert sign root --request {} --name other.example --out {}", node.file("web.csr"), other)
                    .succeeded();
            clock.setError(YEAR);
            node.asUser("cert revoke root --certificate {}", other).succeeded();
            clock.setError(Duration.ZERO);
            assets.list().succeeded();

            try (InputStream in = Files.newInputStream(node.file("next.crl"))) {
                X509CRL list = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(in);
                assertEquals(2, list.getRevokedCertificates().size());
                list.getRevokedCertificates()
                        .forEach(entry -> assertFalse(entry.getRevocationDate()
                                .toInstant()
                                .isAfter(list.getThisUpdate().toInstant())));
            }
        }
    }

    @Test
    void the_next_backup_has_its_true_age() {
        try (Site site = site()) {
            clock.setError(YEAR);
            site.node.run("backup create {}", site.node.file("ahead.backup")).succeeded();
            clock.setError(Duration.ZERO);
            site.node.run("backup create {}", site.node.file("right.backup")).succeeded();

            assertTrue(site.node.runtime().store().read(BackupHistory::newest).orElseThrow() <= clock.millis());
        }
    }
}
