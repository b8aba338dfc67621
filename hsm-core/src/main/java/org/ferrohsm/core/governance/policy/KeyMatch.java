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
 * @param tags the key must have one of these tags
 * @param classes the key must have one of these classes: {@code private-key}, {@code secret-key}, {@code public-key}
 * @param labels the key's label must match one of these patterns, in which {@code *} stands for any characters
 */
record KeyMatch(Set<String> tags, Set<String> classes, List<String> labels) {
    static final Set<String> CLASSES = Set.of("private-key", "secret-key", "public-key");

    /**
     * Whether this selects keys by tags alone. It then also selects every key that is made from a selected key, because
     * such a key inherits the tags.
     */
    boolean followsTags() {
        return !tags.isEmpty() && classes.isEmpty() && labels.isEmpty();
    }

    /**
     * Returns hypothetical keys that this selects: a private and a secret key for each combination of one tag and one
     * label. A pattern serves as its own label.
     */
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
