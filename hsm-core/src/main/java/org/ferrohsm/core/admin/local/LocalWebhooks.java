// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.WebhookOperations;
import org.ferrohsm.core.admin.WebhookOperations.Message;
import org.ferrohsm.core.admin.WebhookOperations.Webhook;
import org.ferrohsm.core.admin.WebhookOperations.WebhookStatus;
import org.ferrohsm.core.token.Role;

/** Webhooks in this process. */
record LocalWebhooks(LocalAdministration hsm) implements WebhookOperations {
    @Override
    public List<WebhookStatus> list(long session) {
        if (hsm.session(session).access().role() != Role.SO) {
            hsm.asOfficer("list a token's webhooks");
        }
        return hsm.services().webhooks().list(hsm.token(session));
    }

    @Override
    public void put(long session, Webhook webhook, byte[] digest) {
        hsm.runtime().config().values().requireOrdinaryStore("a webhook");
        hsm.services().webhooks().put(hsm.session(session), webhook, digest);
    }

    @Override
    public void remove(long session, String name) {
        hsm.services().webhooks().remove(hsm.session(session), name);
    }

    @Override
    public List<WebhookStatus> status(String credential) {
        return hsm.asViewer(credential, viewer -> {
            viewer.require(Right.MONITOR);
            return hsm.services().webhooks().list(viewer.token());
        });
    }

    @Override
    public Optional<Message> take(String credential, Webhook webhook) {
        return hsm.services().webhooks().take(credential, webhook);
    }

    @Override
    public void report(String credential, long lease, Optional<String> problem, long pause) {
        hsm.services().webhooks().report(credential, lease, problem, pause);
    }
}
