// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import org.ferrohsm.core.admin.WebhookOperations.WebhookStatus;
import org.ferrohsm.core.token.TokenDescription;

/** The other systems that a store works with: co-signers, and the receivers of webhooks. */
final class PeerFindings {
    private static final Duration UNSENT = Duration.ofMinutes(2);

    private PeerFindings() {}

    static void cosigners(Examination examination) {
        if (examination.runtime().config().isDropIn()) {
            return;
        }
        examination.runtime().cosigners().front().links().health().stream()
                .filter(member -> !member.up())
                .forEach(member -> examination
                        .urgent(FindingKind.COSIGNER, "the co-signer \"" + member.name() + "\" is not available")
                        .about(member.name())
                        .command("ferrohsm key show LABEL"));
    }

    /** A trial copy sends nothing on purpose. */
    static void webhooks(Examination examination, TokenDescription token) {
        if (examination.runtime().config().isTrial()) {
            return;
        }
        for (WebhookStatus each :
                examination.runtime().clientServices().webhooks().list(token.id())) {
            String webhook = each.webhook().name();
            String name = "the webhook \"" + webhook + "\"";
            String command = examination.command("webhook list");
            if (each.failingSince().isPresent()) {
                examination
                        .urgent(
                                FindingKind.WEBHOOK,
                                name + " is failing"
                                        + each.problem().map(why -> ": " + why).orElse(""))
                        .about(webhook)
                        .command(command);
            } else if (each.waitingSince()
                    .filter(time -> examination.now() - time > UNSENT.toMillis())
                    .isPresent()) {
                examination
                        .urgent(
                                FindingKind.WEBHOOK,
                                "no service sends the messages of " + name
                                        + ": the HTTP service may not be running, or may lack the webhook's file in serve.clients.folder")
                        .about(webhook)
                        .command(command);
            }
            if (each.dropped() > 0) {
                examination
                        .warning(FindingKind.WEBHOOK, name + " has given up on " + each.dropped() + " of its messages")
                        .about(webhook + " dropped")
                        .command(command);
            }
        }
    }
}
