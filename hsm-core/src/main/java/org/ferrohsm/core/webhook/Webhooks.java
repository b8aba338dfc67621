// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.webhook;

import java.security.MessageDigest;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.FindingMessage;
import org.ferrohsm.core.admin.WebhookFile;
import org.ferrohsm.core.admin.WebhookOperations.Message;
import org.ferrohsm.core.admin.WebhookOperations.Webhook;
import org.ferrohsm.core.admin.WebhookOperations.WebhookStatus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.UncheckedStore;

/** Adds and removes webhooks, and gives their messages to the holder of each one's credential. */
public final class Webhooks {
    private final Registry registry;
    private final Slots slots;
    private final UncheckedStore store;
    private final LogEntries entries;
    private final EventLog events;
    private final Clock clock;
    private final boolean isTrial;
    private final Map<String, Feed> feeds = new ConcurrentHashMap<>();
    private final Map<String, FindingFeed> findingFeeds = new ConcurrentHashMap<>();

    private record Holder(TokenDescription token, WebhookRow row) {}

    /** {@code isTrial} is true for a copy that was restored for a rehearsal: its webhooks lead to the real channels. */
    public Webhooks(
            Registry registry,
            Slots slots,
            UncheckedStore store,
            LogEntries entries,
            EventLog events,
            Clock clock,
            boolean isTrial) {
        this.isTrial = isTrial;
        this.registry = registry;
        this.slots = slots;
        this.store = store;
        this.entries = entries;
        this.events = events;
        this.clock = clock;
    }

    public List<WebhookStatus> list(UUID token) {
        return registry.read(token, rows -> Optional.of(WebhookRow.all(rows))).orElse(List.of()).stream()
                .map(row -> feed(token, row).status(row.webhook()))
                .toList();
    }

    public void put(Session session, Webhook webhook, byte[] digest) {
        change(session, rows -> WebhookRow.put(rows, webhook, digest));
    }

    public void remove(Session session, String name) {
        change(session, rows -> {
            if (WebhookRow.find(rows, name).isEmpty()) {
                throw Fault.ARGUMENTS_BAD.because("there is no webhook " + name + ": see `ferrohsm webhook list`");
            }
            return WebhookRow.remove(name);
        });
    }

    private void change(Session session, Function<Registry.Rows, Registry.Change> planner) {
        if (session.access().role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can change webhooks: log in as SO");
        }
        registry.change(
                session.access().keys(),
                Gate.requester(session),
                AuditAction.CLIENT_CHANGE,
                planner.andThen(Optional::of));
    }

    public Optional<Message> take(String credential, Webhook webhook) {
        return sender(credential, webhook)
                .flatMap(holder -> feed(holder.token.id(), holder.row).take(holder.token.label(), clock.millis()));
    }

    /** {@code findings} gives those for the token in a slot. */
    public Optional<FindingMessage> takeFindings(
            String credential, Webhook webhook, LongFunction<List<Finding>> findings) {
        return sender(credential, webhook)
                .flatMap(holder -> findingFeed(holder)
                        .take(holder.token.label(), findings.apply(holder.token.slot()), clock.millis()));
    }

    public void deliveredFindings(String credential, long lease) {
        findingFeed(holder(credential)).delivered(lease);
    }

    /** Empty if nothing is to be sent. */
    private Optional<Holder> sender(String credential, Webhook webhook) {
        Holder holder = holder(credential);
        if (!holder.row.webhook().equals(webhook)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "its URL or format is not the one that the token has: change them with `ferrohsm apply` or `ferrohsm webhook add`");
        }
        return isTrial ? Optional.empty() : Optional.of(holder);
    }

    public void report(String credential, long lease, Optional<String> problem, long pause) {
        Holder holder = holder(credential);
        feed(holder.token.id(), holder.row).report(lease, problem, pause, clock.millis());
    }

    private Holder holder(String credential) {
        return WebhookFile.Owner.of(credential)
                .filter(owner -> slots.contents().containsKey(owner.slot()))
                .flatMap(owner -> slots.token(owner.slot())
                        .flatMap(token -> registry.read(token.id(), rows -> WebhookRow.find(rows, owner.name()))
                                .map(row -> new Holder(token, row))))
                .filter(holder -> MessageDigest.isEqual(holder.row.digest(), WebhookFile.digestOf(credential)))
                .orElseThrow(() -> Fault.PIN_INCORRECT.because(
                        "the webhook has been removed or replaced: delete this file, or put the new one in its place"));
    }

    private FindingFeed findingFeed(Holder holder) {
        return findingFeeds.compute(
                Feed.id(holder.token.id(), holder.row),
                (name, known) -> known != null && known.since() == holder.row.since()
                        ? known
                        : new FindingFeed(store, entries, holder.token.id(), holder.row));
    }

    private Feed feed(UUID token, WebhookRow row) {
        return feeds.compute(
                Feed.id(token, row),
                (name, known) -> known != null && known.since() == row.since()
                        ? known
                        : new Feed(store, entries, events, token, row));
    }
}
