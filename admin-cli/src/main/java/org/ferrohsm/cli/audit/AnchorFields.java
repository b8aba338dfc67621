// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.audit.verify.Coverage;
import org.ferrohsm.core.anchor.AnchorCopies;

/** The evidence that is missing, as JSON. */
final class AnchorFields {
    private AnchorFields() {}

    static List<Map<String, Object>> forks(List<RecordedFork> forks) {
        return forks.stream()
                .<Map<String, Object>>map(each -> new TreeMap<>(Map.of(
                        "seq", each.seq(),
                        "recorded", each.recorded().toString(),
                        "repeated", each.isRepeated(),
                        "log", each.fork().log().toString(),
                        "from", each.fork().from(),
                        "end", each.fork().end(),
                        "head", each.fork().head(),
                        "outcome", each.fork().outcome().toString())))
                .toList();
    }

    static Map<String, Object> of(List<Coverage.Gap> gaps, List<AnchorCopies.Unread> unread) {
        return new TreeMap<>(Map.of(
                "gaps",
                gaps.stream().map(AnchorFields::of).toList(),
                "unreadAnchors",
                unread.stream()
                        .map(anchor -> new TreeMap<>(Map.of("name", anchor.name(), "why", anchor.why())))
                        .toList()));
    }

    private static Map<String, Object> of(Coverage.Gap gap) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("from", gap.from().toString());
        fields.put("to", gap.to().toString());
        fields.put(
                "unanchored", gap.unanchored().stream().map(LocalDate::toString).toList());
        gap.until().ifPresent(time -> fields.put("until", time.toString()));
        return fields;
    }
}
