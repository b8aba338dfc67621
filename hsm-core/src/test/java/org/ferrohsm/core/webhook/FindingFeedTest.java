// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.FindingMessage;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.WebhookOperations.Webhook;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKeyFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FindingFeedTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final List<Finding> FINDINGS = List.of(new Finding(
            "backup",
            Optional.empty(),
            "",
            Level.WARNING,
            "backup",
            "there is none",
            "",
            "",
            Optional.empty(),
            List.of()));

    @Test
    void a_webhook_that_is_added_again_under_its_name_is_told_the_findings_again(@TempDir Path folder) {
        SecureRandom random = new SecureRandom();
        try (HsmFixture fixture = new HsmFixture(folder);
                RootKey root = RootKey.open(
                        fixture.hsm.store().raw(),
                        new SealKeyFile(fixture.hsm.config().sealKeyFile()),
                        random)) {
            for (long added : List.of(1L, 2L)) {
                WebhookRow row = new WebhookRow(new Webhook("chat", "json", "example.com", ""), new byte[32], added);
                FindingFeed feed = new FindingFeed(
                        fixture.hsm.store(), new LogEntries(root.logKey(), random), new UUID(1, 1), row);

                assertEquals(Optional.empty(), feed.take("token", FINDINGS, NOW));
                FindingMessage message = feed.take("token", FINDINGS, NOW).orElseThrow();
                assertEquals(FINDINGS, message.findings());
                feed.delivered(message.lease());
            }
        }
    }
}
