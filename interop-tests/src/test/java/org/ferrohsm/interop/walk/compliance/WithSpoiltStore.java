// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.ferrohsm.cli.compliance.control.Check;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Each test spoils a copy of one good store in one way. The checks that it is {@link BadFor} must change, and no others. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WithSpoiltStore {
    /** The good store has key files and a policy of version 1, runs from no installation, and is shown no rehearsal. */
    private static final Set<Check> NOT_MET_ANYWAY = EnumSet.of(
            Check.NO_KEY_FILE,
            Check.QUORUM_HOLDS,
            Check.REHEARSED_RESTORE,
            Check.INTACT_JARS,
            Check.KNOWN_LIBRARIES,
            Check.VALIDATED_ENGINE,
            Check.CERTIFIED_PRODUCT,
            Check.NO_KNOWN_GAP);

    Site good;
    Site site;
    private List<Check> badFor;

    @BeforeAll
    void setUp(@TempDir Path folder) throws IOException {
        good = Site.create(folder);
    }

    @BeforeEach
    void copy(@TempDir Path folder, TestInfo test) throws IOException {
        site = good.copyTo(folder);
        BadFor marked = test.getTestMethod().orElseThrow().getAnnotation(BadFor.class);
        badFor = marked == null ? List.of() : List.of(marked.value());
    }

    @AfterEach
    void stop() {
        site.close();
    }

    /** The result of the test's first check begins with this pattern, and all that the test does not name are as before. */
    void assertBad(String pattern) throws IOException {
        Unpacked evidence = site.collect("");
        assertResult(pattern, evidence, badFor.get(0));
        for (Check check : Check.values()) {
            String result = evidence.result(check.toString());
            boolean isGood = !check.isYours() && !NOT_MET_ANYWAY.contains(check) && !badFor.contains(check);
            assertEquals(isGood, result.startsWith("met"), check + " is " + result);
        }
    }

    static void assertResult(String pattern, Unpacked evidence, Check check) {
        String result = evidence.result(check.toString());
        assertTrue(result.matches(pattern + ".*"), check + " is " + result);
    }
}
