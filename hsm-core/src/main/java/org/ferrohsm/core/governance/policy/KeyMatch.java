// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.text.Glob;

/**
 * The keys that a rule selects. A key must match each of the three criteria that is not empty.
 *
 * @param tags one of these tags
 * @param classes one of these classes: {@code private-key}, {@code secret-key}, {@code public-key}
 * @param labels a label like one of these, where {@code *} stands for any characters
 */
record KeyMatch(Set<String> tags, Set<String> classes, List<String> labels) {
    static final Set<String> CLASSES = Set.of("private-key", "secret-key", "public-key");

    /** Whether it also fits every key that is made of one that it fits, since that has the same tags. */
    boolean followsTags() {
        return !tags.isEmpty() && classes.isEmpty() && labels.isEmpty();
    }

    /** For each of its tags and labels, a private and a secret key that have nothing else. A pattern stands for itself. */
    Stream<KeyFacts> examples() {
        Stream<Set<String>> each =
                tags.isEmpty() ? Stream.of(Set.of()) : tags.stream().sorted().map(Set::of);
        return each.flatMap(tag -> (labels.isEmpty() ? Stream.of("") : labels.stream())
                        .flatMap(label -> Stream.of(Cko.CKO_PRIVATE_KEY, Cko.CKO_SECRET_KEY)
                                .map(kind -> new KeyFacts(tag, kind, label))))
                .filter(this::fits);
    }

    boolean fits(KeyFacts key) {
        return (tags.isEmpty() || key.tags().stream().anyMatch(tags::contains))
                && (classes.isEmpty() || classes.contains(key.className()))
                && (labels.isEmpty() || Glob.matchesAny(labels, key.label()));
    }
}
