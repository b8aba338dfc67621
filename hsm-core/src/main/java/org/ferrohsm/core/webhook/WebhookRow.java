// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.webhook;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.WebhookFile;
import org.ferrohsm.core.admin.WebhookOperations.Webhook;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.TimeCorrection;

/**
 * A webhook as the token stores it.
 *
 * @param digest that of the credential in the service's file
 * @param since when it was added; earlier events are not told
 */
public record WebhookRow(Webhook webhook, byte[] digest, long since) {
    private static final String KIND = "webhook/";
    private static final int MAX_WEBHOOKS = 16;
    private static final int DIGEST_LENGTH = 32;

    public static List<WebhookRow> all(Registry.Rows rows) {
        return rows.all(KIND).stream().map(WebhookRow::decode).toList();
    }

    public static Optional<WebhookRow> find(Registry.Rows rows, String name) {
        return rows.get(KIND + name).map(WebhookRow::decode);
    }

    /** The change that adds a webhook or replaces it. A replacement gets the messages that are still waiting. */
    public static Registry.Change put(Registry.Rows rows, Webhook webhook, byte[] digest) {
        WebhookFile.check(webhook);
        if (digest.length != DIGEST_LENGTH) {
            throw Fault.ARGUMENTS_BAD.because("the digest of a webhook's credential must have 32 bytes");
        }
        Optional<WebhookRow> before = find(rows, webhook.name());
        if (before.isEmpty() && rows.all(KIND).size() >= MAX_WEBHOOKS) {
            throw Fault.ARGUMENTS_BAD.because("a token can have at most " + MAX_WEBHOOKS + " webhooks");
        }
        long since = before.map(WebhookRow::since).orElseGet(rows.state()::byClock);
        return new Registry.Change(
                (before.isEmpty() ? "add" : "replace") + " the webhook " + webhook.name() + "; format: "
                        + webhook.format() + "; host: " + webhook.host() + "; SHA-256 of its URL: " + webhook.address(),
                true,
                KIND + webhook.name(),
                new WebhookRow(webhook, digest, since).encode());
    }

    /** Needs approval, unlike the removal of a client: it would silence what watches the administrators. */
    public static Registry.Change remove(String name) {
        return new Registry.Change("remove the webhook " + name, true, KIND + name, null);
    }

    /** One that was added in the future would be silent until then. It rather tells some events twice. */
    public static void correct(TimeCorrection plan) {
        for (WebhookRow row : all(plan.rows())) {
            if (plan.isFuture(row.since)) {
                long since = Math.min(row.since - plan.back(), plan.now());
                byte[] content = new WebhookRow(row.webhook, row.digest, since).encode();
                plan.put(new Registry.Change("", false, KIND + row.webhook.name(), content));
                plan.tell("the webhook " + row.webhook.name() + " tells of events since " + TimeCorrection.time(since));
            }
        }
    }

    private byte[] encode() {
        RecordFields fields = RowFields.begin();
        fields.put(2, webhook.name());
        fields.put(3, webhook.format());
        fields.put(4, webhook.host());
        fields.put(5, webhook.address());
        fields.put(6, digest);
        fields.put(7, since);
        return CborWriter.encode(fields.dictionary());
    }

    private static WebhookRow decode(byte[] row) {
        return RowFields.decode(
                row,
                fields -> new WebhookRow(
                        new Webhook(fields.text(2), fields.text(3), fields.text(4), fields.text(5)),
                        fields.bytes(6, DIGEST_LENGTH),
                        fields.number(7)));
    }
}
