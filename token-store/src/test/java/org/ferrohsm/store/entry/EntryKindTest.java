// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.entry.EntryKind.Rotation;
import org.junit.jupiter.api.Test;

class EntryKindTest {
    private static final Path PAGE = Path.of("../docs/spec/entries.md");
    private static final UUID TOKEN = new UUID(1, 1);

    /** The entries of a token that release 1.1.0 does not cover. A star ends a prefix. */
    private static final List<String> UNCOVERED =
            List.of(("governance/book state governance/policy governance/people governance/entries"
                            + " governance/module/* governance/request/* governance/counts/* governance/service/* governance/lasting/* governance/person/*"
                            + " tries/* governance/change/text/* governance/result/* entries/* listing listing/* rows rows/* terms/*"
                            + " governance/change/request/* governance/change/past/* governance/change/count governance/job/* calls/* fetched/* usage/*")
                    .split(" "));

    @Test
    void each_kind_is_found_by_the_name_of_its_entries() {
        for (EntryKind kind : EntryKind.values()) {
            assertEquals(
                    Optional.of(kind), EntryKind.of(scope(kind), kind.pattern().replace("*", "1")));
        }
    }

    /** Nodes of both releases must compute the same tree of entries, and find each other's envelopes. */
    @Test
    void known_and_unknown_entries_are_treated_as_by_release_1_1_0() {
        for (String name : names()) {
            boolean isOfLog = name.startsWith("audit.");
            boolean isCovered = UNCOVERED.stream()
                    .noneMatch(each -> each.endsWith("*") ? name.startsWith(each.replace("*", "")) : name.equals(each));

            assertEquals(isCovered, EntryKind.isCovered(TOKEN, name), name);
            assertEquals(false, EntryKind.isCovered(Scopes.STORE, name), name);
            assertEquals(false, EntryKind.belongsToLog(TOKEN, name), name);
            assertEquals(isOfLog, EntryKind.belongsToLog(Scopes.STORE, name), name);
            assertEquals(Rotation.WRAPPED, EntryKind.rotationOf(TOKEN, name), name);
            assertEquals(releasedRotation(name), EntryKind.rotationOf(Scopes.STORE, name), name);
        }
    }

    private static Rotation releasedRotation(String name) {
        if (name.startsWith("audit.index.") || name.equals("audit.tally")) {
            return Rotation.DROPPED;
        }
        boolean isSecret = name.startsWith("audit.backup.")
                || List.of("audit.key", "audit.signer", "audit.tree", "audit.summary")
                        .contains(name);
        return name.equals("root") || name.startsWith("moved.") || (name.startsWith("audit.") && !isSecret)
                ? Rotation.CLEAR
                : Rotation.WRAPPED;
    }

    /** Names of every kind with odd ids, each beginning of those, and each with more text after it. */
    private static Set<String> names() {
        Set<String> names = new TreeSet<>();
        for (EntryKind kind : EntryKind.values()) {
            for (String id : List.of("", "x", "x/y", "x.y")) {
                String name = kind.pattern().replace("*", id);
                IntStream.rangeClosed(1, name.length()).forEach(end -> names.add(name.substring(0, end)));
                Stream.of("x", "/", ".x").forEach(more -> names.add(name + more));
            }
        }
        return names;
    }

    @Test
    void the_specification_lists_the_rows() throws IOException {
        String page = Files.readString(PAGE);
        StringBuilder fresh = new StringBuilder(page.substring(0, page.indexOf("| name |")))
                .append(
                        "| name | scope | trust | sealing | rotation | backup | encoding |\n|---|---|---|---|---|---|---|\n");
        for (EntryKind kind : EntryKind.values()) {
            fresh.append(Stream.of(
                            kind.scope(), kind.trust(), kind.sealing(), kind.rotation(), kind.backup(), kind.encoding())
                    .map(value -> value.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                    .collect(Collectors.joining(" | ", "| `" + kind.pattern() + "` | ", " |\n")));
        }
        if (Boolean.getBoolean("ferrohsm.docs.write")) {
            Files.writeString(PAGE, fresh);
        }

        assertEquals(
                fresh.toString(),
                Files.readString(PAGE),
                "docs/spec/entries.md is out of date; write it anew:"
                        + " make one TEST=EntryKindTest JVM_OPTIONS=-Dferrohsm.docs.write=true");
    }

    private static UUID scope(EntryKind kind) {
        return kind.scope() == EntryKind.Scope.STORE ? Scopes.STORE : TOKEN;
    }
}
