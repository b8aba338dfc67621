// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.jspecify.annotations.Nullable;

/** One request for approval as far as records have told of it. */
final class RequestHistory {
    private static final Pattern PART = Pattern.compile("([0-9]{1,5}) of [^,]+");

    /** What a record can tell of a request. */
    enum Step {
        REQUEST(AuditAction.APPROVAL_REQUEST),
        APPROVE(AuditAction.APPROVAL_APPROVE),
        DENY(AuditAction.APPROVAL_DENY),
        REVOKE(AuditAction.APPROVAL_REVOKE),
        EXPIRE(AuditAction.APPROVAL_EXPIRE),
        SUPERSEDE(AuditAction.APPROVAL_SUPERSEDE),
        USE(AuditAction.APPROVAL_USE);

        private final AuditAction action;

        Step(AuditAction action) {
            this.action = action;
        }

        static @Nullable Step of(AuditEvent event) {
            for (Step step : values()) {
                if (event.is(step.action)) {
                    return step;
                }
            }
            return null;
        }
    }

    private enum State {
        PENDING,
        APPROVED,
        OVER
    }

    private final byte @Nullable [] subject;
    private final byte @Nullable [] digest;
    private final int needed;
    private final Map<String, String> persons = new HashMap<>();
    private State state = State.PENDING;
    private long usesLeft = Long.MAX_VALUE;
    private boolean isDone;

    /** The words of the approved change that has added a key. */
    private Optional<String> change = Optional.empty();

    RequestHistory(AuditEvent opening) {
        subject = opening.requestHash();
        digest = opening.approvalHash();
        // One person can count for the rules and for the administration.
        needed = Math.max(persons(opening, "quorum"), persons(opening, "administration"));
    }

    /** A text that was cut tells of fewer: never of more. */
    private static int persons(AuditEvent opening, String detail) {
        return PART.matcher(opening.text(detail).orElse(""))
                .results()
                .mapToInt(part -> Integer.parseInt(part.group(1)))
                .sum();
    }

    boolean isApproved() {
        return state == State.APPROVED;
    }

    /**
     * Notes that what was approved is done; false if that cannot be. A new version that waits for a place spends the approval when it is stored.
     * The rest of its change follows later, with the same words.
     */
    boolean done(AuditEvent deed) {
        if (!isApproved()) {
            return deed.text("change").isPresent()
                    && change.equals(deed.text("change"))
                    && Stream.of(AuditAction.OBJECT_CHANGE, AuditAction.KEY_STATE, AuditAction.OBJECT_DESTROY)
                            .anyMatch(deed::is);
        }
        isDone = true;
        if (Stream.of(
                        AuditAction.KEY_GENERATE,
                        AuditAction.KEY_UNWRAP,
                        AuditAction.OBJECT_CREATE,
                        AuditAction.OBJECT_COPY)
                .anyMatch(deed::is)) {
            change = deed.text("change");
        }
        return true;
    }

    /** Why this cannot come next, null if it can. */
    @Nullable
    String objection(Step step, AuditEvent event) {
        if (!Arrays.equals(subject, event.requestHash()) || !Arrays.equals(digest, event.approvalHash())) {
            return "its digests have changed since it was opened";
        }
        boolean inTurn = switch (step) {
            case APPROVE, DENY -> state == State.PENDING;
            case REVOKE, USE -> state == State.APPROVED;
            default -> state != State.OVER;
        };
        if (!inTurn) {
            return step + " is not possible in its current state";
        }
        return step == Step.APPROVE ? quorum(event) : step == Step.USE ? use(event) : null;
    }

    private @Nullable String quorum(AuditEvent event) {
        Set<String> all = new HashSet<>(persons.values());
        all.add(event.text("person").orElse(""));
        return !isFinal(event)
                        || all.size() >= needed
                        || event.text("break-glass").isPresent()
                ? null
                : "it needs " + needed + " people, not " + all.size();
    }

    private static boolean isFinal(AuditEvent event) {
        return event.text("state").equals(Optional.of("approved"));
    }

    private @Nullable String use(AuditEvent event) {
        if (!isDone) {
            return "its approval was used, but no operation is recorded";
        }
        long left = event.number("uses-left").orElse(Long.MAX_VALUE);
        return left < usesLeft && (usesLeft == Long.MAX_VALUE || left == usesLeft - 1)
                ? null
                : "it has " + left + " uses left, after " + usesLeft;
    }

    void follow(Step step, AuditEvent event) {
        switch (step) {
            case APPROVE -> {
                persons.put(String.valueOf(event.actor()), event.text("person").orElse(""));
                state = isFinal(event) ? State.APPROVED : State.PENDING;
            }
            case USE -> {
                isDone = false;
                usesLeft = event.number("uses-left").orElse(0);
                state = usesLeft == 0 ? State.OVER : State.APPROVED;
            }
            case DENY, REVOKE, EXPIRE, SUPERSEDE -> state = State.OVER;
            case REQUEST -> throw new IllegalStateException("a request can only be opened once");
        }
    }
}
