// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.resume;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.Impact;
import org.ferrohsm.audit.search.LoneRecord;

/** Puts the changes of one history into words. */
final class ChangeList {
    /** What one list says at most. People must be able to read it. */
    private static final int LONGEST = 8000;

    private ChangeList() {}

    /** Whether people are shown a record. Counts, requests and votes are only counted. */
    static boolean isShown(AuditRecord record) {
        return Impact.of(record.event()).compareTo(Impact.APPROVED_USE) >= 0;
    }

    static String sentence(AuditRecord record) {
        return new LoneRecord(record).sentence();
    }

    static List<String> lines(List<AuditRecord> changes) {
        List<AuditRecord> shown = changes.stream().filter(ChangeList::isShown).toList();
        Map<String, Long> counts = shown.stream()
                .collect(Collectors.groupingBy(
                        record -> record.event().operation(), TreeMap::new, Collectors.counting()));
        // The rare kinds are chosen first, so that a flood of new keys cannot hide a new policy.
        SortedMap<Long, String> chosen = new TreeMap<>();
        int room = LONGEST;
        for (AuditRecord record : shown.stream()
                .sorted(Comparator.comparing(
                        each -> counts.getOrDefault(each.event().operation(), 0L)))
                .toList()) {
            String line =
                    Instant.ofEpochMilli(record.wallMillis()).truncatedTo(ChronoUnit.SECONDS) + " " + sentence(record);
            room -= line.getBytes(UTF_8).length;
            if (room < 0) {
                break;
            }
            chosen.put(record.seq(), line);
            counts.computeIfPresent(record.event().operation(), (action, count) -> count == 1 ? null : count - 1);
        }
        List<String> lines = new ArrayList<>(chosen.values());
        counts.forEach((action, count) -> lines.add(count + " more records " + action + ", which are NOT shown"));
        if (shown.size() < changes.size()) {
            lines.add("minor changes: requests, votes, counts of uses, or the first use of a key");
        }
        return lines;
    }
}
