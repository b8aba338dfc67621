// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.search.LoneRecord;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Assessment;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;
import org.ferrohsm.core.admin.AuditEvents;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.profile.Approved;
import org.jspecify.annotations.Nullable;

/** Counts the uses of keys in the period. Records have no curves or sizes, so those come from the keys that still exist. */
final class UseEvidence {
    private static final Pattern CNSA =
            Pattern.compile("CKM_(AES_.*|ML_KEM|ML_DSA(_EXTERNAL_MU)?|HSS|XMSS|SHA(384|512)(_HMAC(_GENERAL)?)?)");

    /** Their hash function is a parameter, which records do not have. */
    private static final Pattern ANY_HASH = Pattern.compile("CKM_(HKDF|SP800_108)_.*");

    private static final Pattern ANY_CURVE = Pattern.compile("CKM_(ECDSA|ECDH).*");

    /** There is no end to session keys. */
    private static final int MAX_KEYS = 200_000;

    private record Use(@Nullable UUID token, String operation, long mechanism) {}

    private record Issuer(@Nullable UUID token, String label) {}

    private static final class Count {
        final Set<UUID> keys = new HashSet<>();
        boolean hasOtherKeys;
        long times;
        long openLeases;
        Instant last = Instant.MIN;
    }

    private final Scope scope;
    private final Assessment assessment;
    private final EventTables names;
    private final Map<Use, Count> uses = new LinkedHashMap<>();
    private final Map<UUID, Optional<Algorithm>> algorithms = new HashMap<>();
    private final Map<Issuer, Set<UUID>> issuers = new HashMap<>();

    /** Leases from before the period that may last into it, by the number of their opening. */
    private final Map<Long, AuditRecord> earlier = new LinkedHashMap<>();

    private long first = Long.MAX_VALUE;

    UseEvidence(Scope scope, EventTables names) {
        this.scope = scope;
        this.assessment = scope.assessment();
        this.names = names;
    }

    void add(AuditRecord record, LoneRecord lone) {
        AuditEvent event = record.event();
        if (!event.result().equals(AuditEvent.OK) || event.mechanism() == null || !usesKey(event, lone)) {
            return;
        }
        Instant time = Instant.ofEpochMilli(record.wallMillis());
        if (event.is(AuditAction.KEY_USE_CLOSE) && time.isBefore(scope.until())) {
            earlier.remove(event.number("lease").orElse(-1));
        }
        if (scope.covers(time)) {
            first = Math.min(first, record.seq());
            count(record, lone);
        } else if (event.is(AuditAction.KEY_USE_OPEN)
                && time.isBefore(scope.since())
                && time.plusSeconds(event.number("seconds").orElse(0)).isAfter(scope.since())) {
            earlier.put(record.seq(), record);
        }
    }

    /** Session objects come and go under leases about the token itself, and a key that a use has made gets a second record. */
    private static boolean usesKey(AuditEvent event, LoneRecord lone) {
        return lone.topic() == AuditEvents.Topic.USES
                && (lone.action().equals("KEY_READ") || !Objects.equals(event.object(), event.token()));
    }

    private void count(AuditRecord record, LoneRecord lone) {
        AuditEvent event = record.event();
        Count count = uses.computeIfAbsent(
                new Use(event.token(), lone.action(), Objects.requireNonNull(event.mechanism())), use -> new Count());
        Instant time = Instant.ofEpochMilli(record.wallMillis());
        count.last = time.isAfter(count.last) ? time : count.last;
        if (event.is(AuditAction.KEY_USE_OPEN)) {
            count.openLeases++;
        } else if (event.is(AuditAction.KEY_USE_CLOSE)) {
            count.openLeases -= event.number("lease").orElse(0) >= first ? 1 : 0;
            count.times +=
                    event.number("uses").orElse(0) - event.number("failures").orElse(0);
        } else {
            count.times++;
        }
        UUID key = event.object();
        if (key == null || (algorithms.size() >= MAX_KEYS && !algorithms.containsKey(key))) {
            count.hasOtherKeys = true;
        } else if (count.keys.add(key)) {
            algorithms.putIfAbsent(key, Optional.empty());
            event.text("label")
                    .filter(label -> label.startsWith("issuer:"))
                    .ifPresent(label -> issuers.computeIfAbsent(
                                    new Issuer(event.token(), label), issuer -> new HashSet<>())
                            .add(key));
        }
    }

    /** After the last record. */
    void countEarlierLeases() {
        earlier.values().forEach(record -> count(record, new LoneRecord(record)));
    }

    void identify(UUID key, Algorithm algorithm) {
        algorithms.replace(key, Optional.of(algorithm));
    }

    void identifyIssuer(UUID token, String label, Algorithm algorithm) {
        issuers.getOrDefault(new Issuer(token, label), Set.of())
                .forEach(key -> algorithms.replace(key, Optional.empty(), Optional.of(algorithm)));
    }

    /** After the last key. */
    void finish() {
        uses.forEach(this::judge);
        long seen = uses.entrySet().stream()
                .filter(use -> use.getKey().mechanism() != 0)
                .mapToLong(use -> use.getValue().times + use.getValue().openLeases)
                .sum();
        String note =
                "An open lease counts once. Records do not show parameters, or which hash function made a caller's digest.";
        assessment.conclude(Check.APPROVED_MECHANISMS, seen, "key operation", note);
        assessment.conclude(Check.CNSA_USES, seen, "key operation", note);
    }

    private void judge(Use use, Count count) {
        // Records say 0 for none, which is also the number of a mechanism that uses no key.
        String mechanism = use.mechanism() == 0 ? "" : Ckm.name(use.mechanism());
        String token = names.tokenName(use.token());
        Row row = scope.add(Sheet.USES, token, use.operation(), mechanism, count.times, count.openLeases, count.last);
        if (mechanism.isEmpty() || (count.times == 0 && count.openLeases == 0)) {
            return;
        }
        String text = mechanism + " was used for " + use.operation() + " in " + Words.quoted(token) + ", last on "
                + Words.day(count.last) + ".";
        // SP 800-131A has disallowed encryption with PKCS #1 v1.5 since 2024.
        boolean oldPadding =
                use.mechanism() == Ckm.CKM_RSA_PKCS && !Set.of("SIGN", "VERIFY").contains(use.operation());
        if (oldPadding || !Approved.includes(use.mechanism())) {
            assessment.fail(Check.APPROVED_MECHANISMS, row, text);
        } else if (ANY_CURVE.matcher(mechanism).matches()) {
            judgeKeys(Check.APPROVED_MECHANISMS, Algorithm::isOnApprovedCurve, count, row, text);
        }
        if (ANY_HASH.matcher(mechanism).matches()) {
            assessment.unseen(row, text + " The log does not say with which hash function.", Check.CNSA_USES);
        } else if (CNSA.matcher(mechanism).matches()) {
            judgeKeys(Check.CNSA_USES, Algorithm::inCnsa, count, row, text);
        } else {
            assessment.fail(Check.CNSA_USES, row, text);
        }
    }

    private void judgeKeys(Check check, Predicate<Algorithm> isAllowed, Count count, Row row, String text) {
        List<Optional<Algorithm>> used = count.keys.stream()
                .map(key -> algorithms.getOrDefault(key, Optional.empty()))
                .distinct()
                .toList();
        used.stream()
                .flatMap(Optional::stream)
                .filter(isAllowed.negate())
                .map(Algorithm::name)
                .sorted()
                .forEach(name -> assessment.fail(check, row, text + " One of its keys is " + name + "."));
        if (count.hasOtherKeys || used.contains(Optional.<Algorithm>empty())) {
            assessment.unseen(row, text + " Not all its keys were seen, and the log has no curves or sizes.", check);
        }
    }
}
