// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;

/**
 * What one run of {@code ferrohsm maintain} has done.
 *
 * @param damage the exit code of {@code audit verify} for the gravest damage in the log; 0 if there is none
 */
public record Maintenance(List<Step> steps, long damage) {
    /** How a step has ended. */
    public enum Outcome {
        DONE,
        /** There was nothing to do, or an earlier step has failed. */
        SKIPPED,
        /** A person has to do it. */
        DUE,
        FAILED
    }

    /** {@code text} says what happened and, where needed, what to do. */
    public record Step(String name, Outcome outcome, String text) {}

    /**
     * An archive in a place, with the records from {@code first} up to before {@code end}.
     *
     * @param warnings about damaged records in it, and places that lack it
     */
    public record Archive(String name, long first, long end, List<String> warnings) {}
}
