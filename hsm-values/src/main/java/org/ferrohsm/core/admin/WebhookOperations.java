// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.EventRecord;
import org.ferrohsm.core.admin.ServiceOperations.RecordDetail;

/** Messages to other systems about what the audit log records (docs/spec/webhooks.md). Times are in milliseconds since 1970. */
public interface WebhookOperations {
    /**
     * What the token knows of a webhook. Its URL is a secret, which only the service has.
     *
     * @param address the URL's SHA-256, in hexadecimal
     */
    record Webhook(String name, String format, String host, String address) {}

    /**
     * How far a webhook is.
     *
     * @param waiting the notices that have not been delivered yet, counted up to 1,000
     * @param dropped the notices that were given up
     */
    record WebhookStatus(
            Webhook webhook,
            Optional<Long> lastSuccess,
            Optional<Long> failingSince,
            Optional<String> problem,
            long waiting,
            Optional<Long> waitingSince,
            long dropped) {}

    /** What people are told about, the most urgent first. */
    enum NoticeType {
        EMERGENCY,
        REQUEST_OPENED,
        REQUEST_APPROVED,
        REQUEST_DENIED,
        CHANGE_MADE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '.');
        }
    }

    /** An event to be told. It comes without its records. */
    record Notice(NoticeType type, Event event) {
        /** A detail of the record that opened the notice's request. */
        public Optional<String> opening(String name) {
            return event.records().stream()
                    .map(EventRecord::info)
                    .filter(record -> record.operation().equals("APPROVAL_REQUEST"))
                    .flatMap(record -> record.details().stream())
                    .filter(detail -> detail.name().equals(name))
                    .map(RecordDetail::value)
                    .findFirst();
        }

        /** What a job's requests have in common. A job without an origin is known only by asking for signatures of files. */
        private Optional<String> job() {
            return opening("origin").or(() -> opening("input"));
        }

        /** The notices at the start of a list that say the same of requests of one job, as many as one link takes. */
        public static List<Notice> ofOneJob(List<Notice> notices) {
            Notice first = notices.get(0);
            Optional<String> job = first.job();
            return notices.stream()
                    .takeWhile(each -> job.isPresent()
                            && each.type == first.type
                            && each.type != NoticeType.EMERGENCY
                            && each.type != NoticeType.CHANGE_MADE
                            && each.event.actor().equals(first.event.actor())
                            && each.job().equals(job))
                    .limit(RequestLink.MOST)
                    .toList();
        }
    }

    /**
     * What is to be posted: one notice, or a summary of several.
     *
     * @param id the same in every attempt
     * @param token the token's label
     * @param lease identifies this attempt
     */
    record Message(String id, String token, List<Notice> notices, long lease) {}

    /** For the SO and the daemon's officers. */
    List<WebhookStatus> list(long session);

    /** For the SO: adds or replaces a webhook. {@code digest} is that of its file's credential. */
    void put(long session, Webhook webhook, byte[] digest);

    /** For the SO: removes a webhook. */
    void remove(long session, String name);

    /** For a client or person with the right "monitor". */
    List<WebhookStatus> status(String credential);

    /**
     * The message that is due, if any. Nobody else gets it for 30 seconds.
     *
     * @param credential that of the webhook's file
     * @param webhook what that file says, which must be what the token has
     */
    Optional<Message> take(String credential, Webhook webhook);

    /** Ends an attempt. After a {@code problem}, the message is due again later, but not within {@code pause} milliseconds. */
    void report(String credential, long lease, Optional<String> problem, long pause);
}
