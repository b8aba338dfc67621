// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.webhook;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.audit.record.AuditText;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.admin.RequestLink;
import org.ferrohsm.core.admin.WebhookOperations.Message;
import org.ferrohsm.core.admin.WebhookOperations.Notice;
import org.ferrohsm.core.admin.WebhookOperations.Webhook;
import org.ferrohsm.core.admin.WebhookOperations.WebhookStatus;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** The messages of one webhook. Its lease is taken under the store's write lock, so one node gets each attempt. */
final class Feed {
    private static final int MAX_IN_SUMMARY = 200;
    private static final int MAX_COUNTED = 1000;

    /** How long a chat's message about a CI job waits for more of that job, in milliseconds. */
    private static final long GATHERING = 5000;

    private final UncheckedStore store;
    private final LogEntries entries;
    private final EventLog events;
    private final UUID token;
    private final StoreEntry<Delivery> entry;
    private final long since;
    private final boolean isChat;

    /** No notice is between the stored position and this record. It saves a write each time that nothing has happened. */
    private volatile Quiet quiet = new Quiet(-1, 0);

    private record Quiet(long position, long end) {}

    Feed(UncheckedStore store, LogEntries entries, EventLog events, UUID token, WebhookRow row) {
        this.store = store;
        this.entries = entries;
        this.events = events;
        this.token = token;
        this.entry = EntryKind.WEBHOOK_DELIVERY
                .inStore(id(token, row))
                .as(EntryCodec.cbor(Delivery::encode, Delivery::decode));
        this.since = row.since();
        this.isChat = !row.webhook().format().equals("json");
    }

    /** Tells the feeds of a store apart. */
    static String id(UUID token, WebhookRow row) {
        return token + "." + row.webhook().name();
    }

    long since() {
        return since;
    }

    Optional<Message> take(String label, long now) {
        Delivery seen = store.read(this::load);
        if (!seen.isDue(now)) {
            return Optional.empty();
        }
        boolean again = seen.messageEnd > 0;
        EventLog.Notices waiting = notices(seen, again ? seen.messageEnd : Long.MAX_VALUE, MAX_IN_SUMMARY);
        if (waiting.notices().isEmpty() && !again) {
            quiet = new Quiet(seen.position, waiting.next());
            if (waiting.next() - seen.position < LogEntries.BLOCK) {
                return Optional.empty();
            }
        }
        List<Notice> ofJob =
                isChat && !again && !waiting.notices().isEmpty() ? Notice.ofOneJob(waiting.notices()) : List.of();
        if (ofJob.size() == waiting.notices().size() && mayGrow(ofJob, now)) {
            return Optional.empty();
        }
        return store.write(tx -> {
            Delivery delivery = load(tx);
            if (!Arrays.equals(delivery.encode(), seen.encode())) {
                return Optional.empty();
            }
            Optional<Message> message = Optional.empty();
            if (!waiting.notices().isEmpty()) {
                List<Notice> notices =
                        again ? waiting.notices() : delivery.begin(waiting.notices(), Math.max(1, ofJob.size()), now);
                delivery.takeLease(now);
                message = Optional.of(new Message(id(tx, delivery), label, notices, delivery.lease));
            } else if (again) {
                // Its records have been archived.
                delivery.giveUp();
            } else {
                delivery.position = waiting.next();
            }
            entries.save(tx, entry, delivery);
            return message;
        });
    }

    /** Only time ends the wait, so a job that dies before its last request is told all the same. */
    private static boolean mayGrow(List<Notice> ofJob, long now) {
        return !ofJob.isEmpty()
                && ofJob.size() < RequestLink.MOST
                && Math.abs(now - ofJob.get(ofJob.size() - 1).event().time()) < GATHERING;
    }

    private String id(StoreReader tx, Delivery delivery) {
        long last = delivery.messageEnd - 1;
        return entries.log(tx) + "_" + delivery.position + (last == delivery.position ? "" : "-" + last);
    }

    /** A report that comes after another node has taken over is ignored; that node repeats the message. */
    void report(long lease, Optional<String> problem, long pause, long now) {
        store.write(tx -> {
            Delivery delivery = load(tx);
            if (delivery.messageEnd > 0 && delivery.lease == lease) {
                problem.ifPresentOrElse(
                        why -> delivery.failed(AuditText.bounded(Printable.line(why)), pause, now),
                        () -> delivery.succeeded(now));
                entries.save(tx, entry, delivery);
            }
            return true;
        });
    }

    WebhookStatus status(Webhook webhook) {
        Delivery delivery = store.read(this::load);
        List<Notice> waiting = notices(delivery, Long.MAX_VALUE, MAX_COUNTED).notices();
        return new WebhookStatus(
                webhook,
                Optional.of(delivery.lastSuccess).filter(time -> time > 0),
                Optional.of(delivery.failingSince).filter(time -> time > 0),
                Optional.of(delivery.problem).filter(text -> !text.isEmpty()),
                waiting.size(),
                waiting.stream().findFirst().map(notice -> notice.event().time()),
                delivery.dropped);
    }

    /** Time only finds the start. After that the position counts, which no clock can confuse. */
    private EventLog.Notices notices(Delivery delivery, long before, int limit) {
        Quiet known = quiet;
        long from = known.position == delivery.position && delivery.messageEnd == 0 ? known.end : delivery.position;
        return events.notices(token, from == 0 ? since : 0, from, before, limit);
    }

    private Delivery load(StoreReader tx) {
        return entries.load(tx, entry)
                .filter(delivery -> delivery.since == since)
                .orElseGet(() -> new Delivery(since));
    }
}
