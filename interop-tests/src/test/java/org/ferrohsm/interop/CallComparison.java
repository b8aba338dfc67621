// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.interop.fixture.Calls;
import org.ferrohsm.interop.fixture.SoftHsm;

/**
 * What SoftHSM2 and the drop-in answer to the same calls.
 *
 * @param cases how many cases were run
 * @param explained the cases that differ, as they say
 * @param surprises the cases that differ without saying so, or no longer differ, and the mechanisms that the drop-in lacks
 */
record CallComparison(int cases, List<Difference> explained, List<String> surprises) {

    /** The first answers in which the two differ. */
    record Difference(CallScript script, String softHsm, String ours) {}

    static CallComparison of(SoftHsm softHsm, SoftHsm dropIn) throws IOException {
        List<CallScript> scripts = CallScript.all();
        List<Difference> explained = new ArrayList<>();
        List<String> surprises = new ArrayList<>();
        try (Calls theirs = Calls.start(softHsm.library(), softHsm.environment());
                Calls ours = Calls.start(dropIn.library(), dropIn.environment())) {
            TreeSet<String> missing = mechanisms(theirs);
            missing.removeAll(mechanisms(ours));
            missing.forEach(number -> surprises.add("the drop-in lacks " + Ckm.name(Long.parseLong(number))));
            for (CallScript script : scripts) {
                List<String> expected = script.run(theirs);
                List<String> got = script.run(ours);
                if (expected.equals(got) != script.why().isEmpty()) {
                    surprises.add(script.name() + ": SoftHSM2 " + expected + ", the drop-in " + got);
                } else if (!expected.equals(got)) {
                    int first = IntStream.iterate(0, i -> i + 1)
                            .filter(i -> !expected.get(i).equals(got.get(i)))
                            .findFirst()
                            .orElseThrow();
                    explained.add(new Difference(script, expected.get(first), got.get(first)));
                }
            }
        }
        return new CallComparison(scripts.size(), explained, surprises);
    }

    private static TreeSet<String> mechanisms(Calls calls) {
        return new TreeSet<>(List.of(calls.call("mechanisms").text().split(" ", -1)));
    }
}
