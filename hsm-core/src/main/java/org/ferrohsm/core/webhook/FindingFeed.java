// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.webhook;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.FindingMessage;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** Which findings one webhook is told (docs/spec/webhooks.md): each once, and every week what is urgent or has a deadline. */
final class FindingFeed {
    private static final int MOST_IN_MESSAGE = 100;
    private static final int KEY_BYTES = 8;
    private static final long REMINDER = TimeUnit.DAYS.toMillis(7);
    private static final long PAUSE = TimeUnit.MINUTES.toMillis(10);

    /** Another node may still have a finding that this one lacks, so one that is gone is not forgotten at once. */
    private static final long REMEMBERED = TimeUnit.DAYS.toMillis(1);

    /**
     * What is stored.
     *
     * @param since when its webhook was added, which tells it from an earlier one with the same name
     * @param told when each finding was last delivered
     * @param sending the findings of the message that is on its way
     * @param taken when that was given out; 0 once it has been delivered
     */
    private record State(long since, Map<String, Long> told, List<String> sending, long taken) {}

    private final UncheckedStore store;
    private final LogEntries entries;
    private final StoreEntry<State> entry;
    private final long since;

    /** Those of the last look. A finding must last from one look to the next, so that a short failure calls nobody. */
    private volatile Set<String> seen = Set.of();

    FindingFeed(UncheckedStore store, LogEntries entries, UUID token, WebhookRow row) {
        this.store = store;
        this.entries = entries;
        this.entry = EntryKind.WEBHOOK_FINDINGS
                .inStore(Feed.id(token, row))
                .as(RowFields.codec(1, FindingFeed::encode, FindingFeed::decode));
        this.since = row.since();
    }

    long since() {
        return since;
    }

    Optional<FindingMessage> take(String label, List<Finding> findings, long now) {
        List<Finding> problems = findings.stream()
                .filter(Finding::isProblem)
                .sorted(Comparator.comparing(Finding::level).reversed())
                .toList();
        Set<String> present = problems.stream().map(FindingFeed::keyOf).collect(Collectors.toSet());
        Set<String> earlier = seen;
        seen = present;
        State before = store.read(this::load);
        if (Math.abs(now - before.taken) < PAUSE) {
            return Optional.empty();
        }
        List<Finding> due = problems.stream()
                .filter(each -> earlier.contains(keyOf(each)) && isDue(each, before, now))
                .limit(MOST_IN_MESSAGE)
                .toList();
        Map<String, Long> told = new TreeMap<>(before.told);
        told.entrySet()
                .removeIf(each -> !present.contains(each.getKey()) && Math.abs(now - each.getValue()) > REMEMBERED);
        if (due.isEmpty() && told.equals(before.told)) {
            return Optional.empty();
        }
        List<String> keys = due.stream().map(FindingFeed::keyOf).toList();
        return store.write(tx -> {
            if (!load(tx).equals(before)) {
                return Optional.empty();
            }
            entries.save(tx, entry, new State(since, told, keys, due.isEmpty() ? 0 : now));
            // A repeated attempt has the same id, and a reminder another.
            String id = entries.log(tx) + "_findings_" + digest(keys + " " + told);
            return due.isEmpty() ? Optional.empty() : Optional.of(new FindingMessage(id, label, due, now));
        });
    }

    /** Without this, the findings are due again after the pause. */
    void delivered(long lease) {
        store.write(tx -> {
            State state = load(tx);
            if (state.taken == lease) {
                Map<String, Long> told = new TreeMap<>(state.told);
                state.sending.forEach(key -> told.put(key, lease));
                entries.save(tx, entry, new State(since, told, List.of(), 0));
            }
            return true;
        });
    }

    private static boolean isDue(Finding finding, State state, long now) {
        Long told = state.told.get(keyOf(finding));
        return told == null || ((finding.isUrgent() || finding.due().isPresent()) && Math.abs(now - told) >= REMINDER);
    }

    private static String keyOf(Finding finding) {
        return digest(
                finding.kind() + " " + finding.slot().orElse(-1L) + " " + finding.level() + " " + finding.subject());
    }

    private static String digest(String text) {
        return HexFormat.of()
                .formatHex(Digests.of("ferrohsm-finding-v1", text.getBytes(StandardCharsets.UTF_8)), 0, KEY_BYTES);
    }

    private static RecordFields encode(State state) {
        RecordFields fields = RowFields.begin();
        fields.put(2, state.since);
        fields.put(
                3,
                state.told.entrySet().stream()
                        .map(each -> each.getKey() + ":" + each.getValue())
                        .collect(Collectors.joining(" ")));
        fields.put(4, String.join(" ", state.sending));
        fields.put(5, state.taken);
        return fields;
    }

    private State load(StoreReader tx) {
        return entries.load(tx, entry)
                .filter(state -> state.since == since)
                .orElse(new State(since, Map.of(), List.of(), 0));
    }

    private static State decode(RecordFields fields) {
        Map<String, Long> told = RowFields.words(fields.text(3)).stream()
                .map(word -> word.split(":", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> Long.valueOf(pair[1])));
        return new State(fields.number(2), told, RowFields.words(fields.text(4)), fields.number(5));
    }
}
