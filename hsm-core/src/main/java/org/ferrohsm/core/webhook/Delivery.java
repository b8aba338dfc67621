// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.webhook;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.WebhookOperations.Notice;

/** How far a webhook is (docs/spec/webhooks.md). Times are in milliseconds since 1970, and 0 if there is none. */
final class Delivery {
    static final long LEASE = TimeUnit.SECONDS.toMillis(30);

    private static final long MINUTE = TimeUnit.MINUTES.toMillis(1);
    private static final int MESSAGES_PER_MINUTE = 10;
    private static final long FIRST_PAUSE = TimeUnit.SECONDS.toMillis(5);
    private static final long LONGEST_PAUSE = TimeUnit.MINUTES.toMillis(10);
    private static final long GIVE_UP_AFTER = TimeUnit.DAYS.toMillis(1);

    /** That of the webhook's row, which tells it from an earlier webhook of the same name. */
    final long since;

    /** The first record that has not been told. */
    long position;
    /** While a message is on its way, the number after its last record. */
    long messageEnd;

    long lease;
    long lastSuccess;
    long failingSince;
    long dropped;
    String problem = "";

    private long notices;
    private long firstAttempt;
    private long failures;
    private long notBefore;
    private long minuteStart;
    private long messagesInMinute;

    Delivery(long since) {
        this.since = since;
    }

    /** A pause that is longer than any can be was set by a clock that has since been put back. */
    boolean isDue(long now) {
        boolean paused = now < notBefore && notBefore - now <= LONGEST_PAUSE + LEASE;
        return !paused && (messageEnd > 0 || room(now) > 0);
    }

    private long room(long now) {
        return MESSAGES_PER_MINUTE - (Math.abs(now - minuteStart) < MINUTE ? messagesInMinute : 0);
    }

    /** Fixes the next message: the oldest {@code together} notices, or all if there are too many or they were held back. */
    List<Notice> begin(List<Notice> waiting, int together, long now) {
        boolean held = messagesInMinute >= MESSAGES_PER_MINUTE && now - minuteStart < 2 * MINUTE;
        List<Notice> message = held || waiting.size() - together >= room(now) ? waiting : waiting.subList(0, together);
        if (room(now) == MESSAGES_PER_MINUTE) {
            minuteStart = now;
            messagesInMinute = 0;
        }
        messagesInMinute++;
        position = message.get(0).event().seq();
        messageEnd = message.get(message.size() - 1).event().seq() + 1;
        notices = message.size();
        firstAttempt = now;
        failures = 0;
        return message;
    }

    void takeLease(long now) {
        lease++;
        notBefore = now + LEASE;
    }

    void succeeded(long now) {
        lastSuccess = now;
        failingSince = 0;
        problem = "";
        advance();
    }

    void failed(String why, long pause, long now) {
        failingSince = failingSince == 0 ? now : failingSince;
        problem = why;
        if (now - firstAttempt >= GIVE_UP_AFTER) {
            giveUp();
        } else {
            long backOff = FIRST_PAUSE << Math.min(failures++, 10);
            notBefore = now + Math.min(LONGEST_PAUSE, Math.max(pause, backOff));
        }
    }

    void giveUp() {
        dropped += notices;
        advance();
    }

    private void advance() {
        position = messageEnd;
        messageEnd = 0;
        notBefore = 0;
    }

    byte[] encode() {
        RecordFields fields = RowFields.begin();
        fields.put(2, since);
        fields.put(3, position);
        fields.put(4, messageEnd);
        fields.put(5, notices);
        fields.put(6, firstAttempt);
        fields.put(7, failures);
        fields.put(8, lease);
        fields.put(9, notBefore);
        fields.put(10, minuteStart);
        fields.put(11, messagesInMinute);
        fields.put(12, lastSuccess);
        fields.put(13, failingSince);
        fields.put(14, problem);
        fields.put(15, dropped);
        return CborWriter.encode(fields.dictionary());
    }

    static Delivery decode(byte[] entry) {
        return RowFields.decode(entry, fields -> {
            Delivery delivery = new Delivery(fields.number(2));
            delivery.position = fields.number(3);
            delivery.messageEnd = fields.number(4);
            delivery.notices = fields.number(5);
            delivery.firstAttempt = fields.number(6);
            delivery.failures = fields.number(7);
            delivery.lease = fields.number(8);
            delivery.notBefore = fields.number(9);
            delivery.minuteStart = fields.number(10);
            delivery.messagesInMinute = fields.number(11);
            delivery.lastSuccess = fields.number(12);
            delivery.failingSince = fields.number(13);
            delivery.problem = fields.text(14);
            delivery.dropped = fields.number(15);
            return delivery;
        });
    }
}
