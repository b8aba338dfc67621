// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.verify.VerifyReport.Defect;
import org.jspecify.annotations.Nullable;

/** Collects findings in bounded memory, so that many of one kind never hide one of another. */
final class Findings {
    private final Map<Damage, List<Defect>> byKind = new EnumMap<>(Damage.class);
    private long unlisted;

    void add(@Nullable Defect defect) {
        if (defect == null) {
            return;
        }
        List<Defect> alike = byKind.computeIfAbsent(defect.damage(), kind -> new ArrayList<>());
        if (alike.size() < VerifyReport.MAX_LISTED) {
            alike.add(defect);
        } else {
            unlisted++;
        }
    }

    List<Defect> gravestFirst() {
        return byKind.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingInt(defect -> defect.damage().rank()))
                .toList();
    }

    long unlisted() {
        return unlisted;
    }
}
