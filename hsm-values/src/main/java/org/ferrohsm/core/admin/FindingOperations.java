// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The one list of what an operator should know and mend (docs/reference/findings.md). {@code doctor}, the Status page, the
 * metrics and webhooks only print it. Times are in milliseconds since 1970.
 */
public interface FindingOperations {
    /** How long before a deadline it is a warning: whoever looks once a week still has 14 days. */
    Duration NOTICE = Duration.ofDays(21);

    /** How something is. */
    enum Level {
        OK,
        /** It needs attention, and nothing has stopped yet. */
        WARNING,
        /** Something has stopped working, but no client is refused because of it. */
        URGENT,
        /** Clients are refused, or keys are in danger. {@code doctor} fails. */
        ERROR
    }

    /** A figure behind a finding. {@code name} is that of its metric, without the prefix. */
    record Measure(String name, String help, long value) {}

    /**
     * What was looked at, and how it is. Its kind, slot and subject stay the same for as long as its cause does.
     *
     * @param kind one of docs/reference/findings.md; empty, like the command, for what {@code doctor} finds without the daemon
     * @param slot that of its token; empty for the store, and for a token that the reader may not know
     * @param subject which one of its kind it is about, such as a client's name; empty if there is only one, or the reader may not know
     * @param check what {@code doctor} calls it
     * @param advice what to do, in words; empty if the command says it all
     * @param command what to type; empty only if the level is OK
     * @param due when its subject ends, or has ended
     */
    record Finding(
            String kind,
            Optional<Long> slot,
            String subject,
            Level level,
            String check,
            String text,
            String advice,
            String command,
            Optional<Long> due,
            List<Measure> measures) {
        public boolean isProblem() {
            return level != Level.OK;
        }

        /** Whether it is part of the verdict on a token that the reader knows, which {@link ProtectionOperations} has in full. */
        public boolean isOwnVerdict() {
            return kind.equals("protection") && slot.isPresent();
        }

        /** Whether something has already stopped working. */
        public boolean isUrgent() {
            return level.compareTo(Level.URGENT) >= 0;
        }
    }

    /** What a file in a service's folder is. */
    enum ServicePart {
        /** The first certificate of its TLS chain. */
        CERTIFICATE,
        /** The same, if the service renews it. */
        RENEWED_CERTIFICATE,
        /** A CA in that chain, or its root. */
        ISSUER,
        /** A CA of clients' certificates. */
        CLIENT_AUTHORITY,
        /** A revocation list of such a CA. */
        CLIENT_LIST
    }

    /** How long one is valid. {@code name} is its subject, or a list's issuer. */
    record ServiceDeadline(ServicePart part, String name, long notBefore, long notAfter) {}

    /**
     * Findings for a webhook to post.
     *
     * @param id the same in every attempt
     * @param token the token's label
     * @param lease identifies this attempt
     */
    record FindingMessage(String id, String token, List<Finding> findings, long lease) {}

    /**
     * The findings of the store and all its tokens. For an officer, this reads every object and tries every seal and anchor.
     *
     * @param session one in which somebody has logged in, so that its token's keys are read too
     */
    List<Finding> examine(Optional<Long> session);

    /**
     * The same for a client or a person with the right {@code monitor}, at a cost that does not grow with what is stored. It
     * names no file, and clients and keys only with the right {@code review}. Of all other tokens together it has only each kind's
     * levels and its earliest deadline.
     */
    List<Finding> monitor(String credential);

    /** Replaces what the calling service has said of its files. Only its own monitors and webhooks, and officers, are told of them. */
    void reportService(List<ServiceDeadline> deadlines);

    /** The findings that are due for a webhook, as {@link WebhookOperations#take} has it. Nobody else gets them for ten minutes. */
    Optional<FindingMessage> take(String credential, WebhookOperations.Webhook webhook);

    /** Says that a message has arrived. */
    void delivered(String credential, long lease);
}
